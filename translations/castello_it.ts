<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="it" sourcelanguage="en">
<context>
    <name>AttentionChip</name>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n richiede attenzione</numerusform>
            <numerusform>%n richiedono attenzione</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Canvas</name>
    <message>
        <source>Castle</source>
        <translation>Castello</translation>
    </message>
    <message>
        <source>Tab: next item  ·  Enter: edit  ·  F6: next panel</source>
        <translation>Tab: elemento successivo  ·  Invio: modifica  ·  F6: pannello successivo</translation>
    </message>
</context>
<context>
    <name>CanvasWorld</name>
    <message>
        <source>Diagram items in view</source>
        <translation>Elementi visibili del diagramma</translation>
    </message>
</context>
<context>
    <name>CountStepper</name>
    <message numerus="yes">
        <source>%n machine(s) in %1</source>
        <translation>
            <numerusform>%n macchina in %1</numerusform>
            <numerusform>%n macchine in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove a machine from %1</source>
        <translation>Una macchina in meno in %1</translation>
    </message>
    <message>
        <source>Add a machine to %1</source>
        <translation>Una macchina in più in %1</translation>
    </message>
</context>
<context>
    <name>EmptyState</name>
    <message>
        <source>An empty castle</source>
        <translation>Un castello vuoto</translation>
    </message>
    <message>
        <source>Problems shows what is wrong. Fix it in the text, and the castle is drawn here.</source>
        <translation>Problemi mostra gli errori. Correggili nel testo e il castello viene disegnato qui.</translation>
    </message>
    <message>
        <source>Show the problems</source>
        <translation>Mostra i problemi</translation>
    </message>
    <message>
        <source>One host, three control planes, two workers</source>
        <translation>Un host, tre control plane, due worker</translation>
    </message>
    <message>
        <source>Small cluster</source>
        <translation>Piccolo cluster</translation>
    </message>
    <message>
        <source>Connects to your server and draws its hosts</source>
        <translation>Si collega al tuo server e ne disegna gli host</translation>
    </message>
    <message>
        <source>From my %1</source>
        <translation>Dal mio %1</translation>
    </message>
    <message>
        <source>Choose a starting point (Enter selects the first), or click a tile in the palette.</source>
        <translation>Scegli un punto di partenza (Invio seleziona il primo), oppure fai clic su un riquadro della tavolozza.</translation>
    </message>
    <message>
        <source>The YAML text cannot be read as a castle</source>
        <translation>Il testo YAML non si può leggere come castello</translation>
    </message>
</context>
<context>
    <name>FlowSwitches</name>
    <message>
        <source>Connection lines to show</source>
        <translation>Linee di collegamento da mostrare</translation>
    </message>
</context>
<context>
    <name>Minimap</name>
    <message>
        <source>Overview of the canvas</source>
        <translation>Panoramica del canvas</translation>
    </message>
</context>
<context>
    <name>PendingChip</name>
    <message>
        <source>Not deployed yet:  %1</source>
        <translation>Non ancora applicato:  %1</translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation>Scarta…</translation>
    </message>
    <message>
        <source>Discard an edit that is not deployed</source>
        <translation>Scarta una modifica in sospeso</translation>
    </message>
</context>
<context>
    <name>QAbstractSpinBox</name>
    <message>
        <source>&amp;Select All</source>
        <translation>&amp;Seleziona tutto</translation>
    </message>
    <message>
        <source>&amp;Step up</source>
        <translation>&amp;Aumenta</translation>
    </message>
    <message>
        <source>Step &amp;down</source>
        <translation>&amp;Diminuisci</translation>
    </message>
</context>
<context>
    <name>QLineEdit</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Ripeti</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>&amp;Taglia</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copia</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Incolla</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Elimina</translation>
    </message>
    <message>
        <source>Select All</source>
        <translation>Seleziona tutto</translation>
    </message>
</context>
<context>
    <name>QPlatformTheme</name>
    <message>
        <source>OK</source>
        <translation>OK</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annulla</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Chiudi</translation>
    </message>
</context>
<context>
    <name>QWidgetTextControl</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Ripeti</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>&amp;Taglia</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copia</translation>
    </message>
    <message>
        <source>Copy &amp;Link Location</source>
        <translation>Copia l’indirizzo del co&amp;llegamento</translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation>&amp;Incolla</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Elimina</translation>
    </message>
    <message>
        <source>Select All</source>
        <translation>Seleziona tutto</translation>
    </message>
</context>
<context>
    <name>ZoomBar</name>
    <message>
        <source>Zoom</source>
        <translation>Zoom</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Rimpicciolisci</translation>
    </message>
    <message>
        <source>%L1 %</source>
        <translation>%L1 %</translation>
    </message>
    <message>
        <source>Back to 100 %</source>
        <translation>Torna al 100 %</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Ingrandisci</translation>
    </message>
    <message>
        <source>Fit</source>
        <comment>zoom so that all is in view</comment>
        <translation>Adatta</translation>
    </message>
    <message>
        <source>Zoom to fit the whole diagram</source>
        <translation>Adatta lo zoom all&apos;intero diagramma</translation>
    </message>
</context>
<context>
    <name>castello::AboutDialog</name>
    <message>
        <source>About Castello</source>
        <translation>Informazioni su Castello</translation>
    </message>
    <message>
        <source>Castello %1</source>
        <translation>Castello %1</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Chiudi</translation>
    </message>
    <message>
        <source>Draws, deploys and destroys Kubernetes clusters of Talos Linux on %1.

It sends nothing about you anywhere. Licence: Apache 2.0.</source>
        <translation>Disegna cluster Kubernetes con Talos Linux su %1, ne esegue il deploy e li distrugge.

Non invia a nessuno informazioni su di te. Licenza: Apache 2.0.</translation>
    </message>
</context>
<context>
    <name>castello::AccessCommands</name>
    <message>
        <source>Show the &amp;log</source>
        <translation>Mostra il &amp;log</translation>
    </message>
    <message>
        <source>Follows the most relevant log of the selection</source>
        <translation>Segue il log più pertinente alla selezione</translation>
    </message>
    <message>
        <source>Co&amp;nsole</source>
        <translation>Co&amp;nsole</translation>
    </message>
    <message>
        <source>Shows the screen of the machine or host in the provider&apos;s web interface</source>
        <translation>Mostra lo schermo della macchina o dell’host nell’interfaccia web del provider</translation>
    </message>
    <message>
        <source>Console</source>
        <translation>Console</translation>
    </message>
    <message>
        <source>&amp;Shell in a pod</source>
        <translation>&amp;Shell in un pod</translation>
    </message>
    <message>
        <source>Runs sh in a pod of the workload, in your terminal</source>
        <translation>Esegue sh in un pod del workload, nel tuo terminale</translation>
    </message>
    <message>
        <source>&amp;Open in the browser</source>
        <translation>Apri nel &amp;browser</translation>
    </message>
    <message>
        <source>Opens the application&apos;s address, or forwards a port to the workload</source>
        <translation>Apre l’indirizzo dell’applicazione, o inoltra una porta al workload</translation>
    </message>
    <message>
        <source>Lon&amp;ghorn UI…</source>
        <translation>UI di Lon&amp;ghorn…</translation>
    </message>
    <message>
        <source>Forwards a port to Longhorn&apos;s web interface, and opens it</source>
        <translation>Inoltra una porta all’interfaccia web di Longhorn e la apre</translation>
    </message>
    <message>
        <source>&amp;Traefik&apos;s dashboard…</source>
        <translation>Dashboard di &amp;Traefik…</translation>
    </message>
    <message>
        <source>Forwards a port to Traefik&apos;s dashboard, and opens it</source>
        <translation>Inoltra una porta alla dashboard di Traefik e la apre</translation>
    </message>
    <message>
        <source>Stop &amp;forwarding</source>
        <translation>&amp;Ferma il port-forward</translation>
    </message>
    <message>
        <source>Closes every port that is forwarded</source>
        <translation>Chiude tutte le porte inoltrate</translation>
    </message>
    <message>
        <source>Select a machine or an application, or a service or workload in Health</source>
        <translation>Seleziona una macchina o un’applicazione, oppure un servizio o un workload in Stato</translation>
    </message>
    <message>
        <source>Switch on “Dashboard” in the inspector of the ingress, and deploy</source>
        <translation>Attiva “Dashboard” nell’ispettore dell’ingress ed esegui il deploy</translation>
    </message>
    <message>
        <source>No port is forwarded</source>
        <translation>Nessuna porta è inoltrata</translation>
    </message>
    <message>
        <source>Shell in a pod</source>
        <translation>Shell in un pod</translation>
    </message>
    <message>
        <source>Forward a port to %1?</source>
        <translation>Inoltrare una porta a %1?</translation>
    </message>
    <message>
        <source>Forwarding a port to %1…</source>
        <translation>Inoltro di una porta a %1…</translation>
    </message>
    <message>
        <source>%1 forwards to %2.</source>
        <translation>%1 inoltra a %2.</translation>
    </message>
    <message>
        <source>Sto&amp;p forwarding</source>
        <translation>Ferma il &amp;port-forward</translation>
    </message>
    <message>
        <source>Save the castle first: the terminal needs the castle file</source>
        <translation>Prima salva il castello: al terminale serve il suo file</translation>
    </message>
    <message>
        <source>The simulated lab does not run the pods of Helm charts</source>
        <translation>Il lab simulato non esegue i pod dei chart Helm</translation>
    </message>
    <message>
        <source>No terminal was found. Set the environment variable TERMINAL, or run this command in your own terminal:</source>
        <translation>Non è stato trovato un terminale. Imposta la variabile d’ambiente TERMINAL, oppure esegui questo comando nel tuo terminale:</translation>
    </message>
    <message>
        <source>Until you stop forwarding or close the castle, every user and program on this computer can reach this service, even if it has no login. The port cannot be reached from the network.</source>
        <translation>Finché non fermi il port-forward o non chiudi il castello, ogni utente e programma di questo computer può raggiungere questo servizio, anche se non ha un login. La porta non è raggiungibile dalla rete.</translation>
    </message>
    <message>
        <source>The cluster has no workload %1</source>
        <translation>Nel cluster non c’è il workload %1</translation>
    </message>
    <message>
        <source>&amp;Forward the port</source>
        <translation>&amp;Inoltra la porta</translation>
    </message>
    <message>
        <source>Select an application, or a workload in the Health panel</source>
        <translation>Seleziona un’applicazione, o un workload nel pannello Stato</translation>
    </message>
</context>
<context>
    <name>castello::AddressRange</name>
    <message>
        <source>“%1” is not a range; write the first and the last address, for example 192.168.1.155-192.168.1.179</source>
        <translation>“%1” non è un intervallo; scrivi il primo e l&apos;ultimo indirizzo, per esempio 192.168.1.155-192.168.1.179</translation>
    </message>
    <message>
        <source>The range “%1” ends before it starts; write %2-%3</source>
        <translation>L&apos;intervallo “%1” finisce prima di iniziare; scrivi %2-%3</translation>
    </message>
</context>
<context>
    <name>castello::Adoption</name>
    <message>
        <source>VMs on provider %1 cannot be adopted; deploy to create a new VM for the machine</source>
        <translation>le VM sul provider %1 non si possono adottare; esegui un deploy per creare una nuova VM per la macchina</translation>
    </message>
    <message>
        <source>check that the castle&apos;s credentials have permission to read the VM</source>
        <translation>controlla che le credenziali del castello abbiano il permesso di leggere la VM</translation>
    </message>
    <message>
        <source>add the VM to the Proxmox pool %1, which contains the castle&apos;s machines</source>
        <translation>aggiungi la VM al pool Proxmox %1, che contiene le macchine del castello</translation>
    </message>
</context>
<context>
    <name>castello::Age</name>
    <message>
        <source>the age file is damaged or was changed (%1); restore it from Git or a backup</source>
        <translation>il file age è danneggiato o è stato alterato (%1); ripristinalo da Git o da un backup</translation>
    </message>
</context>
<context>
    <name>castello::AmountField</name>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>Unit of size</source>
        <translation>Unità di misura</translation>
    </message>
    <message>
        <source>values differ</source>
        <translation>valori diversi</translation>
    </message>
</context>
<context>
    <name>castello::CanvasCommands</name>
    <message>
        <source>Adds a machine to the selected group</source>
        <translation>Aggiunge una macchina al gruppo selezionato</translation>
    </message>
    <message>
        <source>Removes a machine from the selected group</source>
        <translation>Rimuove una macchina dal gruppo selezionato</translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation>Ri&amp;nomina</translation>
    </message>
    <message>
        <source>Renames the selected item</source>
        <translation>Rinomina l&apos;elemento selezionato</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Elimina</translation>
    </message>
    <message>
        <source>Removes the selected items from the castle</source>
        <translation>Rimuove dal castello gli elementi selezionati</translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation>Seleziona t&amp;utto</translation>
    </message>
    <message>
        <source>Selects everything on the canvas</source>
        <translation>Seleziona tutto ciò che è nel canvas</translation>
    </message>
    <message>
        <source>Select machines first</source>
        <translation>Seleziona prima delle macchine</translation>
    </message>
    <message>
        <source>Select something first</source>
        <translation>Seleziona prima qualcosa</translation>
    </message>
    <message>
        <source>Du&amp;plicate</source>
        <translation>&amp;Duplica</translation>
    </message>
    <message>
        <source>Duplicates the selected items</source>
        <translation>Duplica gli elementi selezionati</translation>
    </message>
    <message>
        <source>Shows the machine&apos;s VM, or the host, in the provider&apos;s own web interface</source>
        <translation>Mostra la VM della macchina, o l&apos;host, nell&apos;interfaccia web del provider</translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation>&amp;Trova…</translation>
    </message>
    <message>
        <source>Finds an item on the canvas by its name, address or %1</source>
        <translation>Trova un elemento sul canvas per nome, indirizzo o %1</translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation>Ta&amp;glia</translation>
    </message>
    <message>
        <source>Moves the selected items to the clipboard, as YAML</source>
        <translation>Sposta gli elementi selezionati negli appunti, come YAML</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copia</translation>
    </message>
    <message>
        <source>Copies the selected items to the clipboard, as YAML</source>
        <translation>Copia gli elementi selezionati negli appunti, come YAML</translation>
    </message>
    <message>
        <source>Pa&amp;ste</source>
        <translation>Inco&amp;lla</translation>
    </message>
    <message>
        <source>Adds the items that are on the clipboard</source>
        <translation>Aggiunge gli elementi che sono negli appunti</translation>
    </message>
    <message>
        <source>Select machines, a network, an application, Traefik or Longhorn first</source>
        <translation>Prima seleziona delle macchine, una rete, un’applicazione, Traefik o Longhorn</translation>
    </message>
    <message>
        <source>Draws a connection. Choose its other end with the arrow keys, then press Enter</source>
        <translation>Traccia un collegamento. Scegli l’altra estremità con i tasti freccia, poi premi Invio</translation>
    </message>
    <message>
        <source>Selects one of the item&apos;s connection lines, so that you can delete it</source>
        <translation>Seleziona una linea di collegamento dell’elemento, per poterla eliminare</translation>
    </message>
    <message>
        <source>Select ne&amp;xt connection</source>
        <translation>&amp;Seleziona il collegamento successivo</translation>
    </message>
    <message>
        <source>Place machine on &amp;host</source>
        <translation>Colloca la macchina su un &amp;host</translation>
    </message>
    <message>
        <source>Choose the host with the arrow keys, then press Enter</source>
        <translation>Scegli l&apos;host con i tasti freccia, poi premi Invio</translation>
    </message>
    <message>
        <source>One machine &amp;more in the group</source>
        <translation>Una macchina in &amp;più nel gruppo</translation>
    </message>
    <message>
        <source>One machine &amp;less in the group</source>
        <translation>Una macchina in &amp;meno nel gruppo</translation>
    </message>
    <message>
        <source>C&amp;onnect to another item</source>
        <translation>C&amp;onnetti a un altro elemento</translation>
    </message>
</context>
<context>
    <name>castello::CanvasGestures</name>
    <message>
        <source>Drop the item on a host</source>
        <translation>Rilascia l&apos;elemento su un host</translation>
    </message>
</context>
<context>
    <name>castello::CanvasKeys</name>
    <message>
        <source>Line from %1 to %2</source>
        <translation>Linea da %1 a %2</translation>
    </message>
</context>
<context>
    <name>castello::CanvasView</name>
    <message>
        <source>Canvas</source>
        <translation>Canvas</translation>
    </message>
</context>
<context>
    <name>castello::CanvasViewModel</name>
    <message numerus="yes">
        <source>Align %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Allinea %Ln elemento</numerusform>
            <numerusform>Allinea %Ln elementi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Distribute %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Distribuisci %Ln elemento</numerusform>
            <numerusform>Distribuisci %Ln elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>Arrange automatically</source>
        <comment>undo</comment>
        <translation>Disponi automaticamente</translation>
    </message>
</context>
<context>
    <name>castello::CastleMonitor</name>
    <message>
        <source>Not monitored while the castle has errors.</source>
        <translation>Non monitorato finché il castello contiene errori.</translation>
    </message>
    <message>
        <source>%1 (lab time)</source>
        <translation>%1 (ora del lab)</translation>
    </message>
    <message>
        <source>Checking the cluster…</source>
        <translation>Verifica del cluster…</translation>
    </message>
    <message>
        <source>The cluster is being destroyed, so its machines stop responding.</source>
        <translation>Il cluster è in fase di distruzione, quindi le sue macchine smettono di rispondere.</translation>
    </message>
</context>
<context>
    <name>castello::ChannelSocket</name>
    <message>
        <source>The stream from %1 was cancelled.</source>
        <translation>Il flusso da %1 è stato annullato.</translation>
    </message>
    <message>
        <source>%1 did not open a WebSocket; check whether a proxy is blocking it.</source>
        <translation>%1 non ha aperto un WebSocket; controlla se un proxy lo blocca.</translation>
    </message>
    <message>
        <source>“%1” could not be run in %2; minimal images often have no shell or tools.</source>
        <translation>Impossibile eseguire “%1” in %2; le immagini minimali spesso non hanno shell né strumenti.</translation>
    </message>
    <message>
        <source>Port %1 of the pod %2 does not respond.</source>
        <translation>La porta %1 del pod %2 non risponde.</translation>
    </message>
    <message>
        <source>The connection to the pod %1 ended before the command in the pod finished.</source>
        <translation>La connessione al pod %1 si è chiusa prima che il comando nel pod terminasse.</translation>
    </message>
</context>
<context>
    <name>castello::ChoiceField</name>
    <message>
        <source>values differ</source>
        <translation>valori diversi</translation>
    </message>
</context>
<context>
    <name>castello::Cidr</name>
    <message>
        <source>“%1” is not a network; write address and prefix length, for example 192.168.1.0/24</source>
        <translation>“%1” non è una rete; scrivi indirizzo e lunghezza del prefisso, per esempio 192.168.1.0/24</translation>
    </message>
    <message>
        <source>“%1” is an address inside a network, not the network itself; use %2</source>
        <translation>“%1” è un indirizzo all&apos;interno di una rete, non la rete stessa; usa %2</translation>
    </message>
</context>
<context>
    <name>castello::ClearSecrets</name>
    <message>
        <source>a private key</source>
        <translation>una chiave privata</translation>
    </message>
    <message>
        <source>an age identity</source>
        <translation>un&apos;identità age</translation>
    </message>
    <message>
        <source>a Proxmox API token</source>
        <translation>un token API di Proxmox</translation>
    </message>
    <message>
        <source>an access token</source>
        <translation>un token di accesso</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>un segreto</translation>
    </message>
    <message>
        <source>an AWS access key</source>
        <translation>una chiave di accesso AWS</translation>
    </message>
    <message>
        <source>a password in a URL</source>
        <translation>una password in un URL</translation>
    </message>
    <message>
        <source>There seems to be %1 in plaintext here; remove it</source>
        <translation>Qui sembra esserci %1 in chiaro; rimuovi questo valore</translation>
    </message>
    <message>
        <source>Castle files are committed to Git. Store secrets in the key store, and use the name of the entry here. A secret that was committed must be replaced. In a patch, use $(secret:patch-NAME).</source>
        <translation>I file dei castelli vengono salvati in Git. Salva i segreti nell&apos;archivio delle chiavi e indica qui il nome della voce. Un segreto già incluso in un commit va sostituito. In una patch, usa $(secret:patch-NOME).</translation>
    </message>
</context>
<context>
    <name>castello::CodePrompt</name>
    <message>
        <source>no two-factor code was entered</source>
        <translation>nessun codice di autenticazione a due fattori inserito</translation>
    </message>
</context>
<context>
    <name>castello::CommandBox</name>
    <message>
        <source>Copy the commands</source>
        <translation>Copia i comandi</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Comandi</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>Copiati</translation>
    </message>
</context>
<context>
    <name>castello::CommandModel</name>
    <message>
        <source>%1, not available: %2</source>
        <translation>%1, non disponibile: %2</translation>
    </message>
    <message>
        <source>Not available now</source>
        <translation>Non disponibile ora</translation>
    </message>
</context>
<context>
    <name>castello::CommandPalette</name>
    <message>
        <source>Commands</source>
        <translation>Comandi</translation>
    </message>
    <message>
        <source>Search for a command</source>
        <translation>Cerca un comando</translation>
    </message>
    <message>
        <source>Commands found</source>
        <translation>Comandi trovati</translation>
    </message>
    <message>
        <source>No command matches “%1”. Try fewer letters.</source>
        <translation>Nessun comando corrisponde a “%1”. Prova con meno lettere.</translation>
    </message>
    <message>
        <source>Find a command, a machine, an application or a setting</source>
        <translation>Trova un comando, una macchina, un&apos;applicazione o un&apos;impostazione</translation>
    </message>
</context>
<context>
    <name>castello::Crypto</name>
    <message>
        <source>the cryptographic library failed; try again</source>
        <translation>errore della libreria crittografica; riprova</translation>
    </message>
    <message>
        <source>the data was changed or was encrypted with another key</source>
        <translation>i dati sono stati alterati o sono stati cifrati con un&apos;altra chiave</translation>
    </message>
    <message>
        <source>a public key used for age encryption is invalid (a low-order point); create a new key</source>
        <translation>una chiave pubblica usata per la cifratura age non è valida (punto di ordine basso); crea una nuova chiave</translation>
    </message>
</context>
<context>
    <name>castello::Deadline</name>
    <message numerus="yes">
        <source>no response within %n second(s)</source>
        <translation>
            <numerusform>nessuna risposta entro %n secondo</numerusform>
            <numerusform>nessuna risposta entro %n secondi</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::DeployOutlook</name>
    <message>
        <source>Check the impact</source>
        <translation>Controlla l&apos;impatto</translation>
    </message>
    <message>
        <source>What Deploy will do</source>
        <translation>Che cosa farà il deploy</translation>
    </message>
</context>
<context>
    <name>castello::DeployedFields</name>
    <message>
        <source>was not set</source>
        <translation>non era impostato</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>era %1</translation>
    </message>
    <message>
        <source>was different</source>
        <translation>era diverso</translation>
    </message>
    <message>
        <source>Revert %1</source>
        <translation>Ripristina %1</translation>
    </message>
</context>
<context>
    <name>castello::DesktopNotifier</name>
    <message>
        <source>Show Castello</source>
        <translation>Mostra Castello</translation>
    </message>
</context>
<context>
    <name>castello::Diagnosis</name>
    <message>
        <source>The host&apos;s processor does not offer virtualisation.</source>
        <translation>Il processore dell&apos;host non offre la virtualizzazione.</translation>
    </message>
    <message>
        <source>The machine cannot sync its clock, so it cannot join the cluster.</source>
        <translation>La macchina non riesce a sincronizzare l&apos;orologio, quindi non può entrare nel cluster.</translation>
    </message>
    <message>
        <source>Let the machines reach the internet (registry.k8s.io) and each other (TCP 2379 and 2380).</source>
        <translation>Consenti alle macchine di raggiungere Internet (registry.k8s.io) e di raggiungersi tra loro (TCP 2379 e 2380).</translation>
    </message>
    <message>
        <source>The machine&apos;s image lacks the system extension iscsi-tools, which Longhorn needs.</source>
        <translation>All&apos;immagine della macchina manca l&apos;estensione di sistema iscsi-tools, di cui Longhorn ha bisogno.</translation>
    </message>
    <message>
        <source>No disk of the machine fits the volume.</source>
        <translation>Nessun disco della macchina è adatto al volume.</translation>
    </message>
    <message>
        <source>Pods cannot be evicted: it would violate a PodDisruptionBudget.</source>
        <translation>Eviction dei pod bloccata: violerebbe un PodDisruptionBudget.</translation>
    </message>
    <message>
        <source>The machine does not shut down: something is still being unmounted.</source>
        <translation>La macchina non si spegne: sta ancora smontando qualcosa.</translation>
    </message>
    <message>
        <source>The cause is not known.</source>
        <translation>La causa non è nota.</translation>
    </message>
    <message>
        <source>The service of a system extension does not start.</source>
        <translation>Il servizio di un&apos;estensione di sistema non parte.</translation>
    </message>
    <message>
        <source>Flux did not reconcile in time.</source>
        <translation>Flux non ha completato il reconcile in tempo.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console. If Talos shows no address or a different one, its network or VLAN is wrong. If it keeps rebooting, the CPU type is too old.</source>
        <translation>Apri la console della VM. Se Talos non mostra alcun indirizzo, o ne mostra un altro, la rete o la VLAN è sbagliata. Se si riavvia di continuo, il tipo di CPU è troppo vecchio.</translation>
    </message>
    <message>
        <source>Check the step&apos;s messages and the VM&apos;s console.</source>
        <translation>Controlla i messaggi del passo e la console della VM.</translation>
    </message>
    <message>
        <source>An image cannot be pulled.</source>
        <translation>Non si riesce a scaricare un&apos;immagine.</translation>
    </message>
    <message>
        <source>A service or container fails on the machine.</source>
        <translation>Un servizio o un container fallisce sulla macchina.</translation>
    </message>
    <message>
        <source>No control plane is up yet.</source>
        <translation>Nessun control plane è ancora attivo.</translation>
    </message>
    <message>
        <source>Kubernetes does not start on the machine; often its images cannot be fetched.</source>
        <translation>Kubernetes non parte sulla macchina; spesso non si riesce a scaricarne le immagini.</translation>
    </message>
    <message>
        <source>Let the machine reach the internet (registry.k8s.io, ghcr.io), or give it a mirror (cluster.registryMirrors).</source>
        <translation>Consenti alla macchina di raggiungere internet (registry.k8s.io, ghcr.io), oppure assegnale un mirror (cluster.registryMirrors).</translation>
    </message>
    <message>
        <source>The registry has no image of this name and tag.</source>
        <translation>Il registry non ha un&apos;immagine con questo nome e tag.</translation>
    </message>
    <message>
        <source>The registry refuses the image: it is private, or its name is wrong.</source>
        <translation>Il registry rifiuta l&apos;immagine: è privata, o il nome è sbagliato.</translation>
    </message>
    <message>
        <source>The container was killed because it ran out of memory.</source>
        <translation>Il container è stato terminato perché ha esaurito la memoria.</translation>
    </message>
    <message>
        <source>The container exits right after it starts.</source>
        <translation>Il container termina subito dopo l&apos;avvio.</translation>
    </message>
    <message>
        <source>Pod Security forbids these pods in their namespace.</source>
        <translation>Pod Security vieta questi pod nel loro namespace.</translation>
    </message>
    <message>
        <source>Register the cluster&apos;s deploy key at the repository, then deploy. This command prints the key</source>
        <translation>Registra la deploy key del cluster nel repository, poi esegui il deploy. Questo comando stampa la chiave</translation>
    </message>
    <message>
        <source>Fix the file that the message names, or revert the last commit. This command checks the repository</source>
        <translation>Correggi il file indicato nel messaggio, oppure annulla l&apos;ultimo commit. Questo comando controlla il repository</translation>
    </message>
    <message>
        <source>Fix the workload that the message names, then reconcile</source>
        <translation>Correggi il workload indicato nel messaggio, poi riconcilia</translation>
    </message>
    <message>
        <source>The machine&apos;s network is not ready: the gateway or the DNS server does not respond.</source>
        <translation>La rete della macchina non è pronta: il gateway o il server DNS non risponde.</translation>
    </message>
    <message>
        <source>Check that the gateway and DNS servers in the castle file match the machine&apos;s real network.</source>
        <translation>Verifica che il gateway e i server DNS nel file del castello corrispondano alla rete reale della macchina.</translation>
    </message>
    <message>
        <source>Allow the machine to reach a time server (UDP 123; since Talos v1.14 also TCP 4460), or set your own server under “ntp” of its network.</source>
        <translation>Consenti alla macchina di raggiungere un server NTP (UDP 123; da Talos v1.14 anche TCP 4460), oppure imposta un tuo server in “ntp” della sua rete.</translation>
    </message>
    <message>
        <source>The VM is not running.</source>
        <translation>La VM non è in esecuzione.</translation>
    </message>
    <message>
        <source>The VM was powered off, or its host ran out of memory; deploy again to start it.</source>
        <translation>La VM è stata spenta, o il suo host ha esaurito la memoria; ripeti il deploy per avviarla.</translation>
    </message>
    <message>
        <source>Allow the machine to reach the registry named in the message, or check the registry&apos;s mirror (cluster.registryMirrors) and its CA and credentials (sources).</source>
        <translation>Consenti alla macchina di raggiungere il registry indicato nel messaggio, oppure controlla il mirror del registry (cluster.registryMirrors) e le relative CA e credenziali (sources).</translation>
    </message>
    <message>
        <source>Images are still being pulled, or containers are still being created.</source>
        <translation>Il pull delle immagini o la creazione dei container è ancora in corso.</translation>
    </message>
    <message>
        <source>Run the operation again to keep waiting; a local registry mirror (cluster.registryMirrors) speeds up pulls.</source>
        <translation>Ripeti l&apos;operazione per continuare ad attendere; un mirror locale del registry (cluster.registryMirrors) velocizza il pull.</translation>
    </message>
    <message>
        <source>The messages show what each component is waiting for; use “talosctl logs” and “talosctl dmesg” for details.</source>
        <translation>I messaggi mostrano che cosa sta attendendo ogni componente; per i dettagli usa “talosctl logs” e “talosctl dmesg”.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos shows the service and what it is missing.</source>
        <translation>Apri la console della VM: Talos mostra il servizio e ciò che gli manca.</translation>
    </message>
    <message>
        <source>etcd does not start: its image cannot be pulled, or the control planes cannot reach each other.</source>
        <translation>etcd non si avvia: il pull della sua immagine non riesce, oppure i control plane non si raggiungono tra loro.</translation>
    </message>
    <message>
        <source>The pod network does not start: the CNI images cannot be pulled, or no CNI is installed.</source>
        <translation>La rete dei pod non si avvia: il pull delle immagini della CNI non riesce, oppure non è installata alcuna CNI.</translation>
    </message>
    <message>
        <source>Let the machine reach the internet (ghcr.io); if “cni: none” is set, install your own CNI.</source>
        <translation>Consenti alla macchina di raggiungere internet (ghcr.io); se è impostato “cni: none”, installa la tua CNI.</translation>
    </message>
    <message>
        <source>Destroy the machine and deploy again: it is then recreated from the castle&apos;s own image.</source>
        <translation>Distruggi la macchina e ripeti il deploy: verrà ricreata dall&apos;immagine del castello.</translation>
    </message>
    <message>
        <source>Check that the VM has the data disk, with the size set in the castle file.</source>
        <translation>Verifica che la VM abbia il disco dati, con la dimensione indicata nel file del castello.</translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not respond at its planned address.</source>
        <translation>La VM è accesa, ma Talos non risponde all&apos;indirizzo previsto.</translation>
    </message>
    <message>
        <source>The machine accepted its config, but has not responded since.</source>
        <translation>La macchina ha accettato la sua configurazione, ma da allora non risponde.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos shows what it is waiting for. A worker waits for the first control plane.</source>
        <translation>Apri la console della VM: Talos mostra che cosa sta attendendo. Un worker attende il primo control plane.</translation>
    </message>
    <message>
        <source>The server at the API endpoint presents a certificate for a different name.</source>
        <translation>Il server all&apos;endpoint dell&apos;API presenta un certificato per un altro nome.</translation>
    </message>
    <message>
        <source>Check that the endpoint&apos;s DNS name points to this cluster&apos;s control planes, and that all of them are running.</source>
        <translation>Verifica che il nome DNS dell&apos;endpoint punti ai control plane di questo cluster e che siano tutti in esecuzione.</translation>
    </message>
    <message>
        <source>The control planes are running, but the API endpoint is unreachable from this computer.</source>
        <translation>I control plane sono in esecuzione, ma l&apos;endpoint dell&apos;API non è raggiungibile da questo computer.</translation>
    </message>
    <message>
        <source>The virtual IP (VIP) must be in the control planes&apos; network, and this computer must have a route to that network.</source>
        <translation>L&apos;IP virtuale (VIP) deve appartenere alla rete dei control plane, e questo computer deve poter raggiungere quella rete.</translation>
    </message>
    <message>
        <source>Add a machine first, or relax the PodDisruptionBudget of the pod named in the message.</source>
        <translation>Aggiungi prima una macchina, oppure rendi meno restrittivo il PodDisruptionBudget del pod indicato nel messaggio.</translation>
    </message>
    <message>
        <source>Check the VM&apos;s console, and run the operation again when the shutdown has finished.</source>
        <translation>Controlla la console della VM e ripeti l&apos;operazione quando lo spegnimento è terminato.</translation>
    </message>
    <message>
        <source>The step&apos;s last message is from Flux. Often something external is missing: an image, a DNS name that points to the cluster, or a free IP address.</source>
        <translation>L&apos;ultimo messaggio del passo è di Flux. Spesso manca qualcosa di esterno: un&apos;immagine, un nome DNS che punti al cluster o un indirizzo IP libero.</translation>
    </message>
    <message>
        <source>Correct the image name in the castle file or in Git, or push the image to the registry.</source>
        <translation>Correggi il nome dell&apos;immagine nel file del castello o in Git, oppure esegui il push dell&apos;immagine nel registry.</translation>
    </message>
    <message>
        <source>The container needs a Secret or ConfigMap that does not exist, or is not allowed to run as its configured user.</source>
        <translation>Al container serve un Secret o una ConfigMap che non esiste, oppure non gli è consentita l&apos;esecuzione con l&apos;utente configurato.</translation>
    </message>
    <message>
        <source>Add the object named in the message to the workloads repository.</source>
        <translation>Aggiungi al repository dei workload l&apos;oggetto indicato nel messaggio.</translation>
    </message>
    <message>
        <source>The pod is waiting for a volume that has not been provisioned.</source>
        <translation>Il pod attende un volume di cui non è stato eseguito il provisioning.</translation>
    </message>
    <message>
        <source>Check that the PVC uses a storage class that exists, and that Longhorn is healthy.</source>
        <translation>Verifica che il PVC usi una storage class esistente e che Longhorn funzioni correttamente.</translation>
    </message>
    <message>
        <source>No node has enough free resources for the pod, or the nodes that do are cordoned or tainted.</source>
        <translation>Nessun nodo ha risorse libere sufficienti per il pod, oppure i nodi che le hanno sono in cordon o hanno un taint.</translation>
    </message>
    <message>
        <source>Lower the pod&apos;s resource requests, uncordon a node, or add a worker.</source>
        <translation>Riduci le richieste di risorse del pod, esegui l&apos;uncordon di un nodo oppure aggiungi un worker.</translation>
    </message>
    <message>
        <source>Reduce the privileges that the pods request, or make the namespace privileged (privileged: true in a chart).</source>
        <translation>Riduci i privilegi richiesti dai pod, oppure rendi privilegiato il namespace (privileged: true in un chart).</translation>
    </message>
    <message>
        <source>The Git server rejects the cluster&apos;s deploy key, or presents an unexpected host key.</source>
        <translation>Il server Git rifiuta la deploy key del cluster, oppure presenta una host key inattesa.</translation>
    </message>
    <message>
        <source>The cluster cannot reach the Git repository or its branch.</source>
        <translation>Il cluster non raggiunge il repository Git o il suo branch.</translation>
    </message>
    <message>
        <source>Check that the Git server is up, and that the machines can reach it with their DNS and gateway settings.</source>
        <translation>Verifica che il server Git sia attivo e che le macchine lo raggiungano con le loro impostazioni di DNS e gateway.</translation>
    </message>
    <message>
        <source>The manifests in Git cannot be applied.</source>
        <translation>Non è possibile applicare i manifest presenti in Git.</translation>
    </message>
    <message>
        <source>The resources that Flux applied did not become ready in time.</source>
        <translation>Le risorse applicate da Flux non sono diventate pronte in tempo.</translation>
    </message>
    <message>
        <source>Enable VT-x or AMD-V in the host&apos;s firmware. If the host is itself a VM, enable nested virtualisation.</source>
        <translation>Attiva VT-x o AMD-V nel firmware dell&apos;host; se l&apos;host è a sua volta una VM, consenti la virtualizzazione annidata.</translation>
    </message>
    <message>
        <source>The host does not have enough free memory for this VM.</source>
        <translation>L&apos;host non ha abbastanza memoria libera per questa VM.</translation>
    </message>
    <message>
        <source>Stop other workloads on the host, give the machine less memory, or place it on another host.</source>
        <translation>Ferma altri carichi di lavoro sull&apos;host, assegna meno memoria alla macchina, oppure mettila su un altro host.</translation>
    </message>
    <message>
        <source>The host cannot reach the internet, or cannot resolve DNS names.</source>
        <translation>L&apos;host non raggiunge Internet, oppure non risolve i nomi DNS.</translation>
    </message>
    <message>
        <source>Fix the host&apos;s network, or set “imageTransfer: upload” so that this computer downloads the image.</source>
        <translation>Correggi la rete dell&apos;host, oppure imposta “imageTransfer: upload” per far scaricare l&apos;immagine a questo computer.</translation>
    </message>
    <message>
        <source>A proxy or firewall between the host and the internet presents its own certificate.</source>
        <translation>Un proxy o un firewall tra l&apos;host e Internet presenta un proprio certificato.</translation>
    </message>
    <message>
        <source>Make the host trust the CA of that certificate, or set “imageTransfer: upload”.</source>
        <translation>Fai in modo che l&apos;host si fidi della CA di quel certificato, oppure imposta “imageTransfer: upload”.</translation>
    </message>
    <message>
        <source>The last messages of the failing service or container are shown; check the castle&apos;s patches, sysctls and memory first.</source>
        <translation>Sono mostrati gli ultimi messaggi del servizio o del container in errore; controlla prima patch, sysctl e memoria del castello.</translation>
    </message>
    <message>
        <source>Check the image name; a private image needs a registry login (“sources” in the castle file) or an imagePullSecret.</source>
        <translation>Controlla il nome dell&apos;immagine; un&apos;immagine privata richiede le credenziali del registry (“sources” nel file del castello) o un imagePullSecret.</translation>
    </message>
    <message>
        <source>Raise the container&apos;s memory limit, or give the machine more memory.</source>
        <translation>Alza il limite di memoria del container, o dai più memoria alla macchina.</translation>
    </message>
    <message>
        <source>Fix the container&apos;s settings or image. The log of its previous run says why it exits</source>
        <translation>Correggi le impostazioni o l&apos;immagine del container. Il log dell&apos;esecuzione precedente indica perché termina</translation>
    </message>
</context>
<context>
    <name>castello::DiagramCommands</name>
    <message>
        <source>&amp;Hide addresses in pictures</source>
        <translation>&amp;Nascondi gli indirizzi nelle immagini</translation>
    </message>
    <message>
        <source>Leaves addresses and the names of hosts and repositories out of exported diagrams</source>
        <translation>Omette gli indirizzi e i nomi di host e repository dai diagrammi esportati</translation>
    </message>
    <message>
        <source>Saves the diagram as SVG, PNG or PDF</source>
        <translation>Salva il diagramma come SVG, PNG o PDF</translation>
    </message>
    <message>
        <source>&amp;Copy as image</source>
        <translation>&amp;Copia come immagine</translation>
    </message>
    <message>
        <source>Copies the diagram to the clipboard</source>
        <translation>Copia il diagramma negli appunti</translation>
    </message>
    <message>
        <source>The diagram is empty</source>
        <translation>Il diagramma è vuoto</translation>
    </message>
    <message>
        <source>&amp;Traffic lines</source>
        <translation>Linee del &amp;traffico</translation>
    </message>
    <message>
        <source>&amp;GitOps lines</source>
        <translation>Linee &amp;GitOps</translation>
    </message>
    <message>
        <source>&amp;Storage lines</source>
        <translation>Linee dello &amp;storage</translation>
    </message>
    <message>
        <source>&amp;Network lines</source>
        <translation>Linee di &amp;rete</translation>
    </message>
    <message>
        <source>Export the diagram</source>
        <translation>Esporta il diagramma</translation>
    </message>
    <message>
        <source>The diagram was saved as %1.</source>
        <translation>Il diagramma è stato salvato come %1.</translation>
    </message>
    <message>
        <source>The diagram was copied as an image.</source>
        <translation>Il diagramma è stato copiato come immagine.</translation>
    </message>
    <message>
        <source>&amp;Export the diagram…</source>
        <translation>Es&amp;porta il diagramma…</translation>
    </message>
    <message>
        <source>Shows or hides this kind of connection line in the diagram</source>
        <translation>Mostra o nasconde questo tipo di linee di collegamento nel diagramma</translation>
    </message>
</context>
<context>
    <name>castello::DifferenceView</name>
    <message>
        <source>Differences, line by line</source>
        <translation>Differenze, riga per riga</translation>
    </message>
</context>
<context>
    <name>castello::DocumentSession</name>
    <message>
        <source>castle</source>
        <comment>name of a new castle: small letters, digits, dashes</comment>
        <translation>castello</translation>
    </message>
    <message>
        <source>Edit text</source>
        <comment>undo</comment>
        <translation>Modifica il testo</translation>
    </message>
</context>
<context>
    <name>castello::DrawingCommands</name>
    <message>
        <source>A&amp;rrange automatically</source>
        <translation>Disponi automatica&amp;mente</translation>
    </message>
    <message>
        <source>Align &amp;left edges</source>
        <translation>Allinea a si&amp;nistra</translation>
    </message>
    <message>
        <source>Puts the selected items below each other</source>
        <translation>Mette gli elementi selezionati uno sotto l&apos;altro</translation>
    </message>
    <message>
        <source>Align &amp;top edges</source>
        <translation>Allinea in al&amp;to</translation>
    </message>
    <message>
        <source>Puts the selected items beside each other</source>
        <translation>Mette gli elementi selezionati uno accanto all&apos;altro</translation>
    </message>
    <message>
        <source>&amp;Distribute evenly</source>
        <translation>&amp;Distribuisci uniformemente</translation>
    </message>
    <message>
        <source>Gives the selected items equal gaps from left to right</source>
        <translation>Spazia in modo uniforme gli elementi selezionati, da sinistra a destra</translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation>&amp;Ingrandisci</translation>
    </message>
    <message>
        <source>Makes the drawing larger</source>
        <translation>Rende il disegno più grande</translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation>&amp;Rimpicciolisci</translation>
    </message>
    <message>
        <source>Makes the drawing smaller</source>
        <translation>Rende il disegno più piccolo</translation>
    </message>
    <message>
        <source>Shows the whole castle</source>
        <translation>Mostra l&apos;intero castello</translation>
    </message>
    <message>
        <source>Shows the drawing at 100 %</source>
        <translation>Mostra il disegno al 100 %</translation>
    </message>
    <message>
        <source>Select several items first</source>
        <translation>Seleziona prima più elementi</translation>
    </message>
    <message>
        <source>&amp;Actual size</source>
        <translation>Dimensioni r&amp;eali</translation>
    </message>
    <message>
        <source>Positions all items automatically; can be undone in one step</source>
        <translation>Posiziona automaticamente tutti gli elementi; si annulla in un solo passo</translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation>&amp;Adatta lo zoom</translation>
    </message>
</context>
<context>
    <name>castello::DrillModel</name>
    <message>
        <source>Now</source>
        <translation>Ora</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Componente</translation>
    </message>
    <message>
        <source>State over time</source>
        <translation>Stato nel tempo</translation>
    </message>
</context>
<context>
    <name>castello::DrillPanel</name>
    <message>
        <source>Cut a host&apos;s power</source>
        <translation>Togli la corrente a un host</translation>
    </message>
    <message>
        <source>Crash a machine</source>
        <translation>Manda in crash una macchina</translation>
    </message>
    <message>
        <source>Fill a machine&apos;s disk</source>
        <translation>Riempi il disco di una macchina</translation>
    </message>
    <message>
        <source>Quorum, replicas and applications are shown here.</source>
        <translation>Qui compaiono quorum, repliche e applicazioni.</translation>
    </message>
    <message>
        <source>Host or machine</source>
        <translation>Host o macchina</translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation>Esercitazioni</translation>
    </message>
    <message>
        <source>Lose etcd and recover</source>
        <translation>Perdi etcd e recupera</translation>
    </message>
    <message>
        <source>Wait for the run to end</source>
        <translation>Attendi la fine dell&apos;esecuzione</translation>
    </message>
    <message>
        <source>Deploy to the simulated lab. Then cut a host&apos;s power or crash a machine here, and see how the cluster reacts.</source>
        <translation>Esegui il deploy nel lab simulato. Poi, da qui, togli la corrente a un host o manda in crash una macchina e osserva come reagisce il cluster.</translation>
    </message>
    <message>
        <source>State of the components during the drill</source>
        <translation>Stato dei componenti durante l&apos;esercitazione</translation>
    </message>
    <message>
        <source>The lab simulates a failure and repairs it after a while. No real hardware is affected.</source>
        <translation>Il lab simula un guasto e dopo un po&apos; lo ripara. L&apos;hardware reale non viene toccato.</translation>
    </message>
    <message>
        <source>Start the failure drill</source>
        <translation>Avvia l&apos;esercitazione</translation>
    </message>
    <message>
        <source>Simulate new DHCP leases</source>
        <translation>Simula nuovi lease DHCP</translation>
    </message>
    <message>
        <source>Failure drill</source>
        <translation>Esercitazione di guasto</translation>
    </message>
    <message>
        <source>The failure drill did not run</source>
        <translation>L&apos;esercitazione non è stata eseguita</translation>
    </message>
    <message>
        <source>Failure drills run only in the simulated lab: choose it as the target, and deploy there.</source>
        <translation>Le esercitazioni funzionano solo nel lab simulato: sceglilo come destinazione ed esegui il deploy.</translation>
    </message>
    <message>
        <source>Failure drills are not available in a simulated cloud.</source>
        <translation>Le esercitazioni non sono disponibili in un cloud simulato.</translation>
    </message>
    <message>
        <source>Report of the failure drill</source>
        <translation>Rapporto dell&apos;esercitazione</translation>
    </message>
    <message>
        <source>The lab repairs the failure by itself. The report follows when everything is up again.</source>
        <translation>Il lab ripara il guasto da solo. Il rapporto arriva quando tutto è di nuovo attivo.</translation>
    </message>
    <message>
        <source>Cause that Health showed: %1</source>
        <translation>Causa mostrata in Stato: %1</translation>
    </message>
    <message>
        <source>Remedy that Health showed: %1</source>
        <translation>Rimedio mostrato in Stato: %1</translation>
    </message>
</context>
<context>
    <name>castello::Engine</name>
    <message>
        <source>VM %1 on %2 was destroyed in an interrupted run; disks with its VMID are still there: %3. %4</source>
        <translation>La VM %1 su %2 è stata distrutta in un&apos;esecuzione interrotta; ci sono ancora dischi con il suo VMID: %3. %4</translation>
    </message>
    <message>
        <source>an interrupted run was creating VM %1 on %2, and a VM with that VMID exists but the token cannot see it. If the VM is locked, it is a leftover of that run: ask an administrator to run qm unlock %1 and qm destroy %1 on that host</source>
        <translation>un’esecuzione interrotta stava creando la VM %1 su %2; una VM con quel VMID esiste, ma il token non può vederla. Se la VM è bloccata, è un residuo di quell’esecuzione: chiedi a un amministratore di eseguire qm unlock %1 e qm destroy %1 su quell’host</translation>
    </message>
    <message>
        <source>a VM that the token cannot see</source>
        <translation>una VM che il token non può vedere</translation>
    </message>
</context>
<context>
    <name>castello::EngineExecutor</name>
    <message>
        <source>the secrets bundle %1 is missing; restore it from Git, because the machines cannot be accessed without it</source>
        <translation>manca il bundle dei segreti %1; ripristinalo da Git, perché senza di esso non si può accedere alle macchine</translation>
    </message>
</context>
<context>
    <name>castello::EnvironmentKeyStore</name>
    <message>
        <source>set the environment variable %1</source>
        <translation>imposta la variabile d&apos;ambiente %1</translation>
    </message>
</context>
<context>
    <name>castello::EventsModel</name>
    <message>
        <source>Warning: %1</source>
        <translation>Avviso: %1</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Ora</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Oggetto</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Message</source>
        <translation>Messaggio</translation>
    </message>
    <message>
        <source>Lab time</source>
        <translation>Ora del lab</translation>
    </message>
</context>
<context>
    <name>castello::EventsPanel</name>
    <message>
        <source>Events from the provider, Talos, Kubernetes, Flux and Longhorn are kept for a week.</source>
        <translation>Gli eventi di provider, Talos, Kubernetes, Flux e Longhorn restano qui per una settimana.</translation>
    </message>
    <message>
        <source>Filter the events</source>
        <translation>Filtra gli eventi</translation>
    </message>
    <message>
        <source>Only warnings</source>
        <translation>Solo avvisi</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventi</translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
        <translation>Nessun evento corrispondente nell&apos;ultima settimana.</translation>
    </message>
    <message>
        <source>Event details</source>
        <translation>Dettagli dell’evento</translation>
    </message>
</context>
<context>
    <name>castello::ExportCommands</name>
    <message>
        <source>Save all files…</source>
        <translation>Salva tutti i file…</translation>
    </message>
    <message>
        <source>Writes the Talos configs and Flux manifests, with their secrets encrypted</source>
        <translation>Scrive le configurazioni Talos e i manifest Flux, con i segreti cifrati</translation>
    </message>
    <message>
        <source>Save the talosconfig…</source>
        <translation>Salva il talosconfig…</translation>
    </message>
    <message>
        <source>Writes the secret file that talosctl needs to reach the machines</source>
        <translation>Scrive il file segreto con cui talosctl raggiunge le macchine</translation>
    </message>
    <message>
        <source>Create a bug report…</source>
        <translation>Crea una segnalazione…</translation>
    </message>
    <message>
        <source>Collects the log and the cluster&apos;s state without secrets, and shows them before saving</source>
        <translation>Raccoglie il log e lo stato del cluster senza segreti e li mostra prima di salvarli</translation>
    </message>
    <message>
        <source>Check the Flux repository…</source>
        <translation>Controlla il repository Flux…</translation>
    </message>
    <message>
        <source>Finds what would fail or be slow if a new cluster started from the workloads repository</source>
        <translation>Trova ciò che fallirebbe o sarebbe lento se un nuovo cluster partisse dal repository dei workload</translation>
    </message>
    <message>
        <source>Choose where to create the folder of generated files</source>
        <translation>Scegli dove creare la cartella dei file generati</translation>
    </message>
    <message>
        <source>Save the talosconfig</source>
        <translation>Salva il talosconfig</translation>
    </message>
    <message>
        <source>Bug report</source>
        <translation>Segnalazione di errore</translation>
    </message>
    <message>
        <source>Reading the workloads repository…</source>
        <translation>Lettura del repository dei workload…</translation>
    </message>
    <message numerus="yes">
        <source>%n finding(s) in %1</source>
        <translation>
            <numerusform>%n segnalazione in %1</numerusform>
            <numerusform>%n segnalazioni in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Writing the generated files…</source>
        <translation>Scrittura dei file generati…</translation>
    </message>
    <message>
        <source>Collecting the bug report…</source>
        <translation>Raccolta dei dati per la segnalazione…</translation>
    </message>
    <message>
        <source>This is the whole bug report. Secrets were removed; the names and addresses of your machines and servers were not. Castello does not send it anywhere.</source>
        <translation>Questa è la segnalazione completa. I segreti sono stati rimossi; i nomi e gli indirizzi di macchine e server no. Castello non la invia a nessuno.</translation>
    </message>
    <message>
        <source>Save the report…</source>
        <translation>Salva la segnalazione…</translation>
    </message>
    <message>
        <source>Objects checked in the workloads repository: %1, %2.</source>
        <translation>Oggetti controllati nel repository dei workload: %1, %2.</translation>
    </message>
</context>
<context>
    <name>castello::ExtensionsDialog</name>
    <message>
        <source>Extensions of %1</source>
        <translation>Estensioni di %1</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Applica</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Cerca</translation>
    </message>
    <message>
        <source>Extensions</source>
        <translation>Estensioni</translation>
    </message>
    <message>
        <source>The Image Factory&apos;s list for Talos %1.</source>
        <translation>L&apos;elenco dell&apos;Image Factory per Talos %1.</translation>
    </message>
    <message>
        <source>Changes reach running machines through a rolling upgrade.</source>
        <translation>Le macchine già in esecuzione ricevono le modifiche con un aggiornamento progressivo.</translation>
    </message>
    <message>
        <source>The castle is set to offline, so Castello&apos;s built-in list is shown.</source>
        <translation>Il castello è impostato come offline, quindi viene mostrato l&apos;elenco integrato in Castello.</translation>
    </message>
    <message>
        <source>Querying the Image Factory…</source>
        <translation>Richiesta all’Image Factory…</translation>
    </message>
    <message>
        <source>The Image Factory did not respond, so Castello&apos;s built-in list is shown.</source>
        <translation>L&apos;Image Factory non ha risposto, quindi viene mostrato l&apos;elenco integrato in Castello.</translation>
    </message>
    <message>
        <source>Not a listed extension</source>
        <translation>Estensione non in elenco</translation>
    </message>
</context>
<context>
    <name>castello::FieldRow</name>
    <message>
        <source>inherited from %1</source>
        <translation>ereditato da %1</translation>
    </message>
    <message>
        <source>Name of the disk</source>
        <translation>Nome del disco</translation>
    </message>
    <message>
        <source>Reset to %1, inherited from %2</source>
        <translation>Reimposta a %1, ereditato da %2</translation>
    </message>
    <message>
        <source>Reset the field %1</source>
        <translation>Reimposta il campo %1</translation>
    </message>
    <message>
        <source>overrides the value %1 inherited from %2</source>
        <translation>sostituisce il valore %1 ereditato da %2</translation>
    </message>
    <message>
        <source>Revert</source>
        <translation>Ripristina</translation>
    </message>
    <message>
        <source>Revert %1 to its deployed value</source>
        <translation>Riporta %1 al valore dell&apos;ultimo deploy</translation>
    </message>
</context>
<context>
    <name>castello::FileCommands</name>
    <message>
        <source>&amp;New castle</source>
        <translation>&amp;Nuovo castello</translation>
    </message>
    <message>
        <source>Starts an empty castle</source>
        <translation>Inizia un castello vuoto</translation>
    </message>
    <message>
        <source>Opens a copy of the sample castle, ready to rehearse</source>
        <translation>Apre una copia del castello di esempio, pronta per una prova</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>&amp;Apri…</translation>
    </message>
    <message>
        <source>Opens a castle file</source>
        <translation>Apre un file di castello</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Salva</translation>
    </message>
    <message>
        <source>Saves the castle</source>
        <translation>Salva il castello</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>Salva c&amp;on nome…</translation>
    </message>
    <message>
        <source>&amp;Close castle</source>
        <translation>&amp;Chiudi il castello</translation>
    </message>
    <message>
        <source>Closes the castle and shows the welcome page</source>
        <translation>Chiude il castello e mostra la pagina di benvenuto</translation>
    </message>
    <message>
        <source>The castle was not opened.</source>
        <translation>Il castello non è stato aperto.</translation>
    </message>
    <message>
        <source>castle</source>
        <comment>name of a new castle: small letters, digits, dashes</comment>
        <translation>castello</translation>
    </message>
    <message>
        <source>Open a castle</source>
        <translation>Apri un castello</translation>
    </message>
    <message>
        <source>Castles (*.castle.yaml *.yaml *.yml)</source>
        <translation>Castelli (*.castle.yaml *.yaml *.yml)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tutti i file (*)</translation>
    </message>
    <message>
        <source>Save the changes to “%1”?</source>
        <translation>Salvare le modifiche a “%1”?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Scarta</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>Save the castle</source>
        <translation>Salva il castello</translation>
    </message>
    <message>
        <source>The castle was not saved.</source>
        <translation>Il castello non è stato salvato.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>what failed; why</comment>
        <translation>%1 %2</translation>
    </message>
    <message>
        <source>New from the sa&amp;mple</source>
        <translation>Nuovo dall&apos;ese&amp;mpio</translation>
    </message>
    <message>
        <source>Save a text that cannot be read as a castle?</source>
        <translation>Salvare un testo che non si può leggere come castello?</translation>
    </message>
    <message>
        <source>&amp;Save anyway</source>
        <translation>&amp;Salva comunque</translation>
    </message>
    <message>
        <source>Replace “%1”?</source>
        <translation>Sostituire “%1”?</translation>
    </message>
    <message>
        <source>Leave “%1” while its run is in progress?</source>
        <translation>Lasciare “%1” mentre la sua esecuzione è in corso?</translation>
    </message>
    <message>
        <source>The run continues in the background. The next castle cannot be deployed until it has ended.</source>
        <translation>L’esecuzione continua in background. Il deploy del prossimo castello sarà possibile solo al suo termine.</translation>
    </message>
    <message>
        <source>Saves a copy with its own castle ID, so that the copy does not manage this castle&apos;s machines</source>
        <translation>Salva una copia con un proprio ID, in modo che la copia non gestisca le macchine di questo castello</translation>
    </message>
    <message>
        <source>Unsaved changes will be lost.</source>
        <translation>Le modifiche non salvate andranno perse.</translation>
    </message>
    <message>
        <source>The castle in that file will be lost.</source>
        <translation>Il castello in quel file andrà perso.</translation>
    </message>
    <message>
        <source>“%1” contains a readable castle, which would be overwritten. The current text cannot be deployed; see Problems for its errors.</source>
        <translation>“%1” contiene un castello leggibile, che verrebbe sovrascritto. Con il testo attuale non si può eseguire il deploy; i suoi errori sono in Problemi.</translation>
    </message>
    <message>
        <source>This copy has its own castle ID. The existing machines still belong to the original castle; deploying the copy creates new machines.</source>
        <translation>Questa copia ha un proprio ID. Le macchine esistenti appartengono ancora al castello originale; il deploy della copia crea nuove macchine.</translation>
    </message>
    <message>
        <source>&amp;Leave this castle</source>
        <translation>&amp;Lascia il castello</translation>
    </message>
    <message>
        <source>&amp;Stay in this castle</source>
        <translation>&amp;Resta nel castello</translation>
    </message>
    <message>
        <source>&amp;Replace the file</source>
        <translation>&amp;Sostituisci il file</translation>
    </message>
</context>
<context>
    <name>castello::FileGuard</name>
    <message>
        <source>“%1” was changed by another program.</source>
        <translation>“%1” è stato modificato da un altro programma.</translation>
    </message>
    <message>
        <source>Co&amp;mpare</source>
        <translation>Confro&amp;nta</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Chiudi</translation>
    </message>
    <message>
        <source>Re&amp;load</source>
        <translation>&amp;Ricarica</translation>
    </message>
    <message>
        <source>“%1” no longer exists. Save to write it again.</source>
        <translation>“%1” non esiste più. Salva per scriverlo di nuovo.</translation>
    </message>
    <message>
        <source>“%1” was changed by another program, and you have unsaved changes. Which version do you want to keep?</source>
        <translation>“%1” è stato modificato da un altro programma e tu hai modifiche non salvate. Quale versione vuoi tenere?</translation>
    </message>
    <message>
        <source>Compare the file on disk with your version</source>
        <translation>Confronto tra il file su disco e la tua versione</translation>
    </message>
    <message>
        <source>Lines with − are only in the file on disk; lines with + are only in your version.</source>
        <translation>Le righe con − sono solo nel file su disco; quelle con + sono solo nella tua versione.</translation>
    </message>
    <message>
        <source>Re&amp;load and lose my edits</source>
        <translation>&amp;Ricarica e scarta le modifiche</translation>
    </message>
    <message>
        <source>&amp;Keep my edits</source>
        <translation>Man&amp;tieni le modifiche</translation>
    </message>
</context>
<context>
    <name>castello::FileOwner</name>
    <message>
        <source>Show in Design</source>
        <translation>Mostra in Progetto</translation>
    </message>
    <message>
        <source>This file belongs to</source>
        <translation>Questo file appartiene a</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>e %n altro</numerusform>
            <numerusform>e altri %n</numerusform>
        </translation>
    </message>
    <message>
        <source>Other files of this item</source>
        <translation>Altri file dell&apos;elemento</translation>
    </message>
    <message>
        <source>All edits since the last deploy</source>
        <translation>Tutte le modifiche dall&apos;ultimo deploy</translation>
    </message>
</context>
<context>
    <name>castello::FilePage</name>
    <message>
        <source>Copy</source>
        <translation>Copia</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Salva con nome…</translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation>Testo del file</translation>
    </message>
    <message>
        <source>Shows this file with the real keys, after you confirm</source>
        <translation>Mostra questo file con le chiavi vere, previa conferma</translation>
    </message>
    <message>
        <source>Hide &amp;secrets</source>
        <translation>Na&amp;scondi i segreti</translation>
    </message>
    <message>
        <source>Reveal &amp;secrets…</source>
        <translation>Rivela i &amp;segreti…</translation>
    </message>
    <message>
        <source>Whole file</source>
        <translation>Tutto il file</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Modifiche</translation>
    </message>
    <message>
        <source>Compare: deployed</source>
        <translation>Confronta: deploy</translation>
    </message>
    <message>
        <source>Compare: on disk</source>
        <translation>Confronta: disco</translation>
    </message>
    <message>
        <source>Do not compare</source>
        <translation>Nessun confronto</translation>
    </message>
    <message>
        <source>Previous change</source>
        <translation>Modifica precedente</translation>
    </message>
    <message>
        <source>Next change</source>
        <translation>Modifica successiva</translation>
    </message>
    <message>
        <source>Editable</source>
        <translation>Modificabile</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>Sola lettura</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) changed</source>
        <translation>
            <numerusform>%n riga modificata</numerusform>
            <numerusform>%n righe modificate</numerusform>
        </translation>
    </message>
    <message>
        <source>Replaces the secrets with placeholders again</source>
        <translation>Sostituisce di nuovo i segreti con i segnaposto</translation>
    </message>
    <message>
        <source>Lines of the file to show</source>
        <translation>Righe del file da mostrare</translation>
    </message>
    <message>
        <source>View mode of the file</source>
        <translation>Modalità di vista del file</translation>
    </message>
</context>
<context>
    <name>castello::FileTree</name>
    <message>
        <source>Files</source>
        <translation>File</translation>
    </message>
    <message>
        <source>Find a file or a line</source>
        <translation>Cerca un file o una riga</translation>
    </message>
    <message>
        <source>All</source>
        <comment>files</comment>
        <translation>Tutti</translation>
    </message>
    <message>
        <source>Changed %1</source>
        <comment>files</comment>
        <translation>Modificati %1</translation>
    </message>
    <message>
        <source>Save all files…</source>
        <translation>Salva tutti i file…</translation>
    </message>
</context>
<context>
    <name>castello::FileTreeModel</name>
    <message>
        <source>holds secrets</source>
        <translation>contiene segreti</translation>
    </message>
    <message>
        <source>new</source>
        <comment>a file</comment>
        <translation>nuovo</translation>
    </message>
    <message>
        <source>changed</source>
        <comment>a file</comment>
        <translation>modificato</translation>
    </message>
    <message>
        <source>removed</source>
        <comment>a file</comment>
        <translation>verrà rimosso</translation>
    </message>
</context>
<context>
    <name>castello::FindBar</name>
    <message>
        <source>Find</source>
        <translation>Trova</translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation>Testo da trovare</translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation>Occorrenza precedente</translation>
    </message>
    <message>
        <source>Next match</source>
        <translation>Occorrenza successiva</translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation>Chiudi la ricerca</translation>
    </message>
    <message>
        <source>Find in the text</source>
        <translation>Trova nel testo</translation>
    </message>
    <message numerus="yes">
        <source>%n hits</source>
        <comment>of a search</comment>
        <translation>
            <numerusform>%n occorrenza</numerusform>
            <numerusform>%n occorrenze</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::FindingCard</name>
    <message>
        <source>Error</source>
        <translation>Errore</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Avviso</translation>
    </message>
</context>
<context>
    <name>castello::Flux</name>
    <message>
        <source>there is no release %1 of Flux; correct versions.flux</source>
        <translation>non esiste la versione %1 di Flux; correggi versions.flux</translation>
    </message>
    <message>
        <source>Flux %1 cannot be fetched from %2 now; try again later</source>
        <translation>al momento è impossibile scaricare Flux %1 da %2; riprova più tardi</translation>
    </message>
    <message>
        <source>The castle uses %1 but does not pin its version; set %2.</source>
        <translation>Il castello usa %1 ma non ne fissa la versione; imposta %2.</translation>
    </message>
    <message>
        <source>the file downloaded for Flux %1 is not a Flux manifest; check that no proxy changes the download</source>
        <translation>il file scaricato per Flux %1 non è un manifest di Flux; verifica che nessun proxy alteri il download</translation>
    </message>
    <message>
        <source>Flux cannot read from “%1”; set gitops.workloads.remote to ssh://git@HOST/OWNER/NAME or https://….</source>
        <translation>Flux non può leggere da “%1”; imposta gitops.workloads.remote su ssh://git@HOST/OWNER/NAME o https://….</translation>
    </message>
</context>
<context>
    <name>castello::FluxCommands</name>
    <message>
        <source>Flux manages nothing yet: deploy first</source>
        <translation>Flux non gestisce ancora nulla: fai prima il deploy</translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
        <translation>Attendi la fine dell&apos;esecuzione in corso, o interrompila</translation>
    </message>
    <message>
        <source>Waiting for Flux…</source>
        <translation>In attesa di Flux…</translation>
    </message>
    <message>
        <source>&amp;Compare the cluster with Git</source>
        <translation>&amp;Confronta il cluster con Git</translation>
    </message>
    <message>
        <source>The cluster differs from Git:
%1</source>
        <translation>Il cluster è diverso da Git:
%1</translation>
    </message>
    <message>
        <source>&amp;Flux reconcile</source>
        <translation>&amp;Flux reconcile</translation>
    </message>
    <message>
        <source>Flux susp&amp;end</source>
        <translation>Flux susp&amp;end</translation>
    </message>
    <message>
        <source>Flux resu&amp;me</source>
        <translation>Flux resu&amp;me</translation>
    </message>
    <message>
        <source>In sync with Git: %1</source>
        <translation>Allineato a Git: %1</translation>
    </message>
    <message>
        <source>Shows how the selected Kustomization, or everything Flux manages, differs from the workloads repository; changes nothing</source>
        <translation>Mostra le differenze tra la Kustomization selezionata, o tutto ciò che Flux gestisce, e il repository dei workload; non cambia nulla</translation>
    </message>
    <message>
        <source>Reconciles the selected Kustomization, or all of them, with the workloads repository</source>
        <translation>Riconcilia la Kustomization selezionata, o tutte, con il repository dei workload</translation>
    </message>
    <message>
        <source>Suspends reconciliation of the selected Kustomization, or of all of them</source>
        <translation>Sospende la riconciliazione della Kustomization selezionata, o di tutte</translation>
    </message>
    <message>
        <source>Resumes reconciliation of the selected Kustomization, or of all of them</source>
        <translation>Riprende la riconciliazione della Kustomization selezionata, o di tutte</translation>
    </message>
    <message>
        <source>The castle does not use Flux</source>
        <translation>Il castello non usa Flux</translation>
    </message>
    <message>
        <source>Flux has not responded yet</source>
        <translation>Flux non ha ancora risposto</translation>
    </message>
    <message>
        <source>In sync with Git, as far as it could be compared:
%1</source>
        <translation>Allineato a Git, per quanto si è potuto confrontare:
%1</translation>
    </message>
    <message>
        <source>Reconciled by Flux: %1</source>
        <translation>Riconciliato da Flux: %1</translation>
    </message>
    <message>
        <source>Flux reconciliation suspended: %1</source>
        <translation>Riconciliazione di Flux sospesa: %1</translation>
    </message>
    <message>
        <source>Flux reconciliation resumed: %1</source>
        <translation>Riconciliazione di Flux ripresa: %1</translation>
    </message>
</context>
<context>
    <name>castello::Gestures</name>
    <message>
        <source>Add host %1</source>
        <translation>Aggiungi host %1</translation>
    </message>
    <message>
        <source>Add network %1</source>
        <translation>Aggiungi rete %1</translation>
    </message>
    <message>
        <source>Control planes already exist; change their count</source>
        <translation>I control plane ci sono già; modificane il numero</translation>
    </message>
    <message numerus="yes">
        <source>Add %n control plane(s)</source>
        <translation>
            <numerusform>Aggiungi %n control plane</numerusform>
            <numerusform>Aggiungi %n control plane</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Add %n worker(s)</source>
        <translation>
            <numerusform>Aggiungi %n worker</numerusform>
            <numerusform>Aggiungi %n worker</numerusform>
        </translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>Duplica %1</translation>
    </message>
    <message>
        <source>Add Longhorn</source>
        <translation>Aggiungi Longhorn</translation>
    </message>
    <message>
        <source>“%1” has no free address left for a load balancer</source>
        <translation>“%1” non ha più indirizzi liberi per un load balancer</translation>
    </message>
    <message>
        <source>Add load balancer</source>
        <translation>Aggiungi load balancer</translation>
    </message>
    <message>
        <source>Add ingress</source>
        <translation>Aggiungi ingress</translation>
    </message>
    <message>
        <source>Add certificates</source>
        <translation>Aggiungi certificati</translation>
    </message>
    <message>
        <source>Add Flux</source>
        <translation>Aggiungi Flux</translation>
    </message>
    <message>
        <source>“%1” is connected to “%2” already</source>
        <translation>“%1” è già collegato a “%2”</translation>
    </message>
    <message>
        <source>Connect %1 to %2</source>
        <translation>Collega %1 a %2</translation>
    </message>
    <message>
        <source>“%1” is not connected to “%2”</source>
        <translation>“%1” non è collegato a “%2”</translation>
    </message>
    <message>
        <source>Disconnect %1 from %2</source>
        <translation>Scollega %1 da %2</translation>
    </message>
    <message>
        <source>There is no provider “%1”</source>
        <translation>Il provider “%1” non esiste</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Rimuovi %1</translation>
    </message>
    <message numerus="yes">
        <source>Remove %n item(s)</source>
        <translation>
            <numerusform>Rimuovi %n elemento</numerusform>
            <numerusform>Rimuovi %n elementi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Duplicate %n item(s)</source>
        <translation>
            <numerusform>Duplica %n elemento</numerusform>
            <numerusform>Duplica %n elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>Add application %1</source>
        <translation>Aggiungi applicazione %1</translation>
    </message>
    <message>
        <source>Add chart %1</source>
        <translation>Aggiungi il chart %1</translation>
    </message>
    <message>
        <source>Add Gateway API</source>
        <translation>Aggiungi Gateway API</translation>
    </message>
    <message>
        <source>Add alerts</source>
        <translation>Aggiungi gli avvisi</translation>
    </message>
    <message>
        <source>Add metrics-server</source>
        <translation>Aggiungi metrics-server</translation>
    </message>
    <message>
        <source>Add monitoring</source>
        <translation>Aggiungi il monitoraggio</translation>
    </message>
    <message>
        <source>Add a small cluster</source>
        <translation>Aggiungi un piccolo cluster</translation>
    </message>
    <message>
        <source>Add backups</source>
        <translation>Aggiungi i backup</translation>
    </message>
    <message>
        <source>The castle has a cloud already</source>
        <translation>Il castello ha già un cloud</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>Aggiungi %1</translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation>Aggiungi una nota</translation>
    </message>
    <message>
        <source>The clipboard has no items of a castle. Copy items, or YAML with one of these keys: %1</source>
        <translation>Gli appunti non contengono elementi di un castello. Copia degli elementi, o del YAML con una di queste chiavi: %1</translation>
    </message>
    <message>
        <source>The clipboard cannot be pasted: %1</source>
        <translation>Impossibile incollare gli appunti: %1</translation>
    </message>
    <message>
        <source>Only machines, networks, components, applications and charts can be copied</source>
        <translation>Si possono copiare solo macchine, reti, componenti, applicazioni e chart</translation>
    </message>
    <message numerus="yes">
        <source>Paste %n item(s)</source>
        <translation>
            <numerusform>Incolla %n elemento</numerusform>
            <numerusform>Incolla %n elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>A Helm chart gets its host names and volumes from its values</source>
        <translation>Un chart Helm prende nomi host e volumi dai propri valori</translation>
    </message>
    <message>
        <source>Traefik routes a host name to an application or to Monitoring</source>
        <translation>Traefik instrada un nome host verso un’applicazione o verso il monitoraggio</translation>
    </message>
    <message>
        <source>Longhorn provides volumes to applications</source>
        <translation>Longhorn fornisce volumi alle applicazioni</translation>
    </message>
    <message>
        <source>An application connects to Traefik for a host name, or to Longhorn for a volume</source>
        <translation>Un’applicazione si connette a Traefik per un nome host, o a Longhorn per un volume</translation>
    </message>
    <message>
        <source>%1 already has the host name %2</source>
        <translation>%1 ha già il nome host %2</translation>
    </message>
    <message>
        <source>Route a host name to %1</source>
        <translation>Instrada un nome host verso %1</translation>
    </message>
    <message>
        <source>Add a volume to %1</source>
        <translation>Aggiungi un volume a %1</translation>
    </message>
    <message>
        <source>Fill in every field</source>
        <translation>Compila tutti i campi</translation>
    </message>
    <message>
        <source>A host cannot be placed on another item; drop it on the background</source>
        <translation>Un host non si può collocare su un altro elemento; rilascialo sullo sfondo</translation>
    </message>
    <message>
        <source>A cloud cannot be placed on another item; drop it on the background</source>
        <translation>Un cloud non si può collocare su un altro elemento; rilascialo sullo sfondo</translation>
    </message>
    <message>
        <source>A network cannot be placed on another item; drop it on the background</source>
        <translation>Una rete non si può collocare su un altro elemento; rilasciala sullo sfondo</translation>
    </message>
    <message>
        <source>Drop machines on a host, a network or the background</source>
        <translation>Rilascia le macchine su un host, su una rete o sullo sfondo</translation>
    </message>
    <message>
        <source>A castle can have only one item of this kind</source>
        <translation>Un castello può avere un solo elemento di questo tipo</translation>
    </message>
    <message>
        <source>A cluster has only one group of control planes; change its count instead</source>
        <translation>Un cluster ha un solo gruppo di control plane; modificane il numero di macchine</translation>
    </message>
    <message>
        <source>The castle already has this component, and can have only one</source>
        <translation>Il castello ha già questo componente e può averne uno solo</translation>
    </message>
    <message>
        <source>A load balancer assigns addresses from a network; add a network first</source>
        <translation>Un load balancer assegna indirizzi di una rete; aggiungi prima una rete</translation>
    </message>
    <message>
        <source>Only machines can be connected to a network</source>
        <translation>Solo le macchine si possono collegare a una rete</translation>
    </message>
    <message>
        <source>This item is not a network; end the connection on a network</source>
        <translation>Questo elemento non è una rete; termina il collegamento su una rete</translation>
    </message>
    <message>
        <source>Only a group of machines has a count</source>
        <translation>Il numero di macchine si può impostare solo per un gruppo</translation>
    </message>
    <message numerus="yes">
        <source>A group can have at most %n machine(s)</source>
        <translation>
            <numerusform>Un gruppo può avere al massimo %n macchina</numerusform>
            <numerusform>Un gruppo può avere al massimo %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>Only machines can be placed on a host</source>
        <translation>Solo le macchine si possono collocare su un host</translation>
    </message>
    <message>
        <source>The castle itself cannot be removed; create a new one instead</source>
        <translation>Il castello stesso non si può rimuovere; creane piuttosto uno nuovo</translation>
    </message>
    <message>
        <source>Remove a connection of %1</source>
        <translation>Rimuovi un collegamento di %1</translation>
    </message>
    <message>
        <source>The castle already has an infrastructure repository and a workloads repository</source>
        <translation>Il castello ha già un repository dell&apos;infrastruttura e uno dei workload</translation>
    </message>
    <message>
        <source>Set the machine count of %1 to %2</source>
        <comment>a group to a number of machines</comment>
        <translation>Imposta a %2 il numero di macchine di %1</translation>
    </message>
    <message>
        <source>Machines can be connected only to a network</source>
        <translation>Le macchine si possono connettere solo a una rete</translation>
    </message>
    <message>
        <source>A network can be connected only to machines</source>
        <translation>Una rete si può connettere solo alle macchine</translation>
    </message>
    <message>
        <source>The castle already has the items on the clipboard, and can have only one of each</source>
        <translation>Il castello ha già gli elementi presenti negli appunti, e può averne uno solo per tipo</translation>
    </message>
    <message>
        <source>Add a frame to the diagram</source>
        <translation>Aggiungi una cornice al diagramma</translation>
    </message>
    <message>
        <source>Add Git repository</source>
        <translation>Aggiungi repository Git</translation>
    </message>
    <message>
        <source>“%1” is on the host %2 already</source>
        <translation>“%1” è già sull&apos;host %2</translation>
    </message>
    <message>
        <source>Place %1 on host %2</source>
        <translation>Colloca %1 sull&apos;host %2</translation>
    </message>
    <message>
        <source>Connect Monitoring to Traefik to give Grafana a host name</source>
        <translation>Collega il monitoraggio a Traefik per dare un nome host a Grafana</translation>
    </message>
</context>
<context>
    <name>castello::Git</name>
    <message>
        <source>%1 holds secrets and must be encrypted before it goes into Git</source>
        <translation>%1 contiene segreti e va cifrato prima di andare in Git</translation>
    </message>
</context>
<context>
    <name>castello::HealthModel</name>
    <message>
        <source>Name</source>
        <translation>Nome</translation>
    </message>
    <message>
        <source>Kind</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Duration</source>
        <comment>how long</comment>
        <translation>Durata</translation>
    </message>
</context>
<context>
    <name>castello::HealthPanel</name>
    <message>
        <source>Hosts, machines, services, volumes and applications are listed here, with what is wrong and what to do.</source>
        <translation>Qui sono elencati host, macchine, servizi, volumi e applicazioni, con ciò che non va e che cosa fare.</translation>
    </message>
    <message>
        <source>Filter the health list</source>
        <translation>Filtra l’elenco di Stato</translation>
    </message>
    <message>
        <source>Actions</source>
        <translation>Azioni</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Cause, consequence and remedy</source>
        <translation>Causa, conseguenza e rimedio</translation>
    </message>
    <message>
        <source>Nothing matches the filter.</source>
        <translation>Niente corrisponde al filtro.</translation>
    </message>
    <message>
        <source>Select a row for details and actions.</source>
        <translation>Seleziona una riga per dettagli e azioni.</translation>
    </message>
    <message>
        <source>Since: %1</source>
        <translation>Dal: %1</translation>
    </message>
    <message>
        <source>First seen: %1</source>
        <translation>Prima rilevazione: %1</translation>
    </message>
    <message>
        <source>Show on the canvas</source>
        <translation>Mostra nel canvas</translation>
    </message>
    <message>
        <source>By root cause</source>
        <translation>Per causa</translation>
    </message>
    <message>
        <source>All items</source>
        <translation>Tutte le voci</translation>
    </message>
</context>
<context>
    <name>castello::HelpBox</name>
    <message>
        <source>Default: %1.</source>
        <translation>Predefinito: %1.</translation>
    </message>
    <message>
        <source>Allowed values: %1 to %2.</source>
        <translation>Valori ammessi: da %1 a %2.</translation>
    </message>
</context>
<context>
    <name>castello::HistoryModel</name>
    <message>
        <source>Destroy</source>
        <comment>a run that was</comment>
        <translation>Distruzione</translation>
    </message>
    <message>
        <source>Deploy</source>
        <comment>a run that was</comment>
        <translation>Deploy</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n step(s)</source>
        <translation>
            <numerusform>%1 di %n passo</numerusform>
            <numerusform>%1 di %n passi</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <comment>outcome of a run</comment>
        <translation>completata</translation>
    </message>
    <message>
        <source>cancelled</source>
        <comment>outcome of a run</comment>
        <translation>annullata</translation>
    </message>
    <message>
        <source>failed</source>
        <comment>outcome of a run</comment>
        <translation>non riuscita</translation>
    </message>
    <message>
        <source>active</source>
        <comment>outcome of a run</comment>
        <translation>in corso</translation>
    </message>
    <message>
        <source>interrupted</source>
        <comment>outcome of a run</comment>
        <translation>interrotta</translation>
    </message>
    <message>
        <source>%1 (%2 longer)</source>
        <comment>compared with the run before</comment>
        <translation>%1 (%2 in più)</translation>
    </message>
    <message>
        <source>%1 (%2 shorter)</source>
        <comment>compared with the run before</comment>
        <translation>%1 (%2 in meno)</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Quando</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Esito</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Passi</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Durata</translation>
    </message>
    <message>
        <source>verification failed</source>
        <comment>outcome of a run</comment>
        <translation>verifica non riuscita</translation>
    </message>
    <message>
        <source>Operation</source>
        <comment>kind of run</comment>
        <translation>Operazione</translation>
    </message>
</context>
<context>
    <name>castello::HistoryPanel</name>
    <message>
        <source>The last run did not finish</source>
        <translation>L&apos;ultima esecuzione non è stata completata</translation>
    </message>
    <message>
        <source>No run yet</source>
        <translation>Ancora nessuna esecuzione</translation>
    </message>
    <message>
        <source>Earlier runs</source>
        <translation>Esecuzioni precedenti</translation>
    </message>
    <message>
        <source>Resume checks the current state, shows the remaining steps, and continues after you confirm.</source>
        <translation>Riprendi verifica lo stato attuale, mostra i passi rimanenti e prosegue dopo la tua conferma.</translation>
    </message>
    <message>
        <source>Every deploy and destroy of this castle is recorded here, with the duration of each step.</source>
        <translation>Qui vengono registrati tutti i deploy e le distruzioni di questo castello, con la durata di ogni passo.</translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation>Ri&amp;prendi l&apos;esecuzione…</translation>
    </message>
</context>
<context>
    <name>castello::Http</name>
    <message>
        <source>%1 redirects in a loop; try again later.</source>
        <translation>%1 reindirizza in loop; riprova più tardi.</translation>
    </message>
    <message>
        <source>the server has no address yet</source>
        <translation>il server non ha ancora un indirizzo</translation>
    </message>
</context>
<context>
    <name>castello::IdentityCommands</name>
    <message>
        <source>Copy my age identit&amp;y</source>
        <translation>Copia la mia &amp;identità age</translation>
    </message>
    <message>
        <source>Copies the key that decrypts your castles&apos; secrets to the clipboard, so that you can store it safely</source>
        <translation>Copia negli appunti la chiave che decifra i segreti dei tuoi castelli, per conservarla al sicuro</translation>
    </message>
    <message>
        <source>An age identity (private key) was created for you and is stored only in %1. It decrypts the secrets of your castles: if you lose it, you lose those secrets. Keep a copy, for example in a password manager.</source>
        <translation>È stata creata per te un&apos;identità age (chiave privata), salvata soltanto qui: %1. Decifra i segreti dei tuoi castelli: se la perdi, perdi anche quei segreti. Conservane una copia, per esempio in un gestore di password.</translation>
    </message>
    <message>
        <source>There is no age identity in %1 yet. Castello creates one when you connect to %2.</source>
        <translation>Qui non c&apos;è ancora un&apos;identità age: %1. Castello ne crea una quando ti connetti a %2.</translation>
    </message>
    <message>
        <source>Your age identity is on the clipboard. Paste it in a safe place, then copy something else to clear the clipboard.</source>
        <translation>La tua identità age è negli appunti. Incollala in un luogo sicuro, poi copia qualcos&apos;altro per cancellarla dagli appunti.</translation>
    </message>
    <message>
        <source>Copy the age &amp;identity</source>
        <translation>Copia l&apos;&amp;identità age</translation>
    </message>
</context>
<context>
    <name>castello::Import</name>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n core</numerusform>
            <numerusform>%n core</numerusform>
        </translation>
    </message>
    <message>
        <source>disks %1</source>
        <translation>dischi %1</translation>
    </message>
    <message>
        <source>machine config</source>
        <translation>machine config</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>riga %1: %2</translation>
    </message>
    <message>
        <source>a name</source>
        <translation>un nome</translation>
    </message>
    <message>
        <source>“=” or “{”</source>
        <translation>“=” oppure “{”</translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation>il termine della riga</translation>
    </message>
    <message>
        <source>“%1” is not declared</source>
        <translation>“%1” non è dichiarato</translation>
    </message>
    <message>
        <source>a closing quotation mark</source>
        <translation>il segno che chiude le virgolette</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>un valore</translation>
    </message>
    <message>
        <source>%1: a machine has more than %2 documents and patches; import fewer</source>
        <translation>%1: una macchina ha più di %2 documenti e patch; importane meno</translation>
    </message>
    <message>
        <source>%1 cannot be imported: %2</source>
        <translation>%1 non si può importare: %2</translation>
    </message>
    <message>
        <source>No machine could be read:</source>
        <translation>Non si è potuta leggere nessuna macchina:</translation>
    </message>
    <message numerus="yes">
        <source>%n variable(s)</source>
        <translation>
            <numerusform>%n variabile</numerusform>
            <numerusform>%n variabili</numerusform>
        </translation>
    </message>
    <message>
        <source>The import was stopped</source>
        <translation>L’importazione è stata fermata</translation>
    </message>
    <message>
        <source>The castle would be larger than %1 MiB; import without the largest patches</source>
        <translation>Il castello supererebbe %1 MiB; importa senza le patch più grandi</translation>
    </message>
    <message>
        <source>this VM matches no node by name or address</source>
        <translation>questa VM non corrisponde a nessun nodo per nome o indirizzo</translation>
    </message>
    <message>
        <source>the value must be between %1 and %2</source>
        <translation>il valore deve essere compreso tra %1 e %2</translation>
    </message>
    <message>
        <source>not a valid host name</source>
        <translation>nome di host non valido</translation>
    </message>
    <message>
        <source>these addresses came from DHCP and are now static; make sure that the DHCP server does not assign them to other devices</source>
        <translation>questi indirizzi venivano dal DHCP e ora sono statici; assicurati che il server DHCP non li assegni ad altri dispositivi</translation>
    </message>
    <message>
        <source>this value was encrypted, and is now in plaintext in the castle file</source>
        <translation>questo valore era cifrato, e ora è in chiaro nel file del castello</translation>
    </message>
    <message>
        <source>the VMIDs of a group are assigned in the order of its addresses; an adopted VM keeps its VMID</source>
        <translation>i VMID di un gruppo sono assegnati nell’ordine dei suoi indirizzi; una VM adottata mantiene il suo VMID</translation>
    </message>
    <message>
        <source>not specified in the imported files</source>
        <translation>non specificato nei file importati</translation>
    </message>
    <message>
        <source>only some machines had this MTU; it now applies to all machines in the network</source>
        <translation>solo alcune macchine avevano questa MTU; ora vale per tutte le macchine della rete</translation>
    </message>
    <message>
        <source>no machine has this address, so it is treated as a virtual IP (VIP); if it belongs to a load balancer, set loadBalancer instead</source>
        <translation>nessuna macchina ha questo indirizzo, quindi è considerato un VIP (IP virtuale); se appartiene a un load balancer, imposta invece loadBalancer</translation>
    </message>
    <message>
        <source>not a valid Kubernetes API address</source>
        <translation>indirizzo dell’API di Kubernetes non valido</translation>
    </message>
    <message>
        <source>the castle uses the virtual IP (VIP) as its endpoint; the old endpoint stays in the certificates</source>
        <translation>il castello usa il VIP (IP virtuale) come endpoint; il vecchio endpoint resta nei certificati</translation>
    </message>
    <message>
        <source>Castello always uses port 6443 for the Kubernetes API</source>
        <translation>Castello usa sempre la porta 6443 per l’API di Kubernetes</translation>
    </message>
    <message>
        <source>no file specifies the prefix length of this network</source>
        <translation>nessun file specifica la lunghezza del prefisso di questa rete</translation>
    </message>
    <message>
        <source>no gateway was found; set it to the address of your router</source>
        <translation>nessun gateway trovato; imposta l&apos;indirizzo del tuo router</translation>
    </message>
    <message>
        <source>no file specifies a static address</source>
        <translation>nessun file specifica un indirizzo statico</translation>
    </message>
    <message>
        <source>the machine configs contain documents that need a later Talos version</source>
        <translation>le machine config contengono documenti che richiedono una versione più recente di Talos</translation>
    </message>
    <message>
        <source>Castello supports Talos v1.%1 to v1.%2</source>
        <translation>Castello supporta Talos dalla v1.%1 alla v1.%2</translation>
    </message>
    <message>
        <source>Talos %1 does not support the original Kubernetes version</source>
        <translation>Talos %1 non supporta la versione originale di Kubernetes</translation>
    </message>
    <message>
        <source>the castle installs no CNI; install your CNI with Flux</source>
        <translation>il castello non installa una CNI; installa la tua CNI con Flux</translation>
    </message>
    <message>
        <source>the castle has a new ID, so no existing VM belongs to it. Use the command “adopt”, or, if Castello created the VMs, set the ID found in their Proxmox notes</source>
        <translation>il castello ha un nuovo ID, quindi nessuna VM esistente gli appartiene. Usa il comando “adopt” oppure, se le VM sono state create da Castello, imposta l&apos;ID che trovi nelle loro note in Proxmox</translation>
    </message>
    <message>
        <source>the Talos image includes %1, so Longhorn is assumed; set the Longhorn version that your cluster runs</source>
        <translation>l’immagine Talos include %1, quindi si presume l’uso di Longhorn; imposta la versione di Longhorn in uso nel cluster</translation>
    </message>
    <message>
        <source>to use both IPv4 and IPv6, set cluster.dualStack and the network&apos;s ipv6 key</source>
        <translation>per usare sia IPv4 sia IPv6, imposta cluster.dualStack e la chiave ipv6 della rete</translation>
    </message>
    <message>
        <source>this setting is specific to the old hardware; disks and networks are defined in the castle file</source>
        <translation>questa impostazione è specifica del vecchio hardware; dischi e reti sono definiti nel file del castello</translation>
    </message>
    <message>
        <source>this value may be a secret, and secrets do not belong in a castle file; if it is not a secret, add it as a patch</source>
        <translation>questo valore potrebbe essere un segreto, e i segreti non vanno nel file del castello; se non lo è, aggiungilo come patch</translation>
    </message>
    <message>
        <source>this value was encrypted, and a castle file is stored in plaintext</source>
        <translation>questo valore era cifrato, e il file del castello è salvato in chiaro</translation>
    </message>
    <message>
        <source>templates cannot be imported; render the template and import the output</source>
        <translation>i template non si possono importare; esegui il rendering del template e importa il risultato</translation>
    </message>
    <message>
        <source>not a kind of file that Castello imports</source>
        <translation>tipo di file che Castello non importa</translation>
    </message>
    <message>
        <source>empty file</source>
        <translation>file vuoto</translation>
    </message>
    <message>
        <source>not part of the Terraform project that defines the VMs</source>
        <translation>non fa parte del progetto Terraform che definisce le VM</translation>
    </message>
    <message>
        <source>Terraform JSON syntax is not supported; import the state file instead</source>
        <translation>la sintassi JSON di Terraform non è supportata; importa invece il file di state</translation>
    </message>
    <message>
        <source>no age key is available</source>
        <translation>nessuna chiave age disponibile</translation>
    </message>
    <message>
        <source>the value is encrypted, and no available key can decrypt it</source>
        <translation>il valore è cifrato, e nessuna chiave disponibile può decifrarlo</translation>
    </message>
    <message>
        <source>the value is sensitive, or cannot be determined without running Terraform</source>
        <translation>il valore è sensibile, oppure non si può determinare senza eseguire Terraform</translation>
    </message>
    <message>
        <source>the value is stored in an external vault</source>
        <translation>il valore è salvato in un vault esterno</translation>
    </message>
    <message>
        <source>the value is a template expression; import the rendered output instead</source>
        <translation>il valore è un’espressione di template; importa invece il risultato del rendering</translation>
    </message>
    <message>
        <source>%1 is not defined in any readable talenv.yaml</source>
        <translation>%1 non è definita in nessun talenv.yaml leggibile</translation>
    </message>
    <message>
        <source>the URL contains credentials, which do not belong in a castle file</source>
        <translation>l’URL contiene credenziali, che non vanno nel file del castello</translation>
    </message>
    <message>
        <source>this machine is not in the running cluster</source>
        <translation>questa macchina non fa parte del cluster in esecuzione</translation>
    </message>
    <message>
        <source>The files describe several clusters: %1. Specify the files of only one cluster</source>
        <translation>I file descrivono più cluster: %1. Indica i file di un solo cluster</translation>
    </message>
    <message>
        <source>The files describe more than %1 machines; import fewer machines</source>
        <translation>I file descrivono più di %1 macchine; importane di meno</translation>
    </message>
    <message>
        <source>line %1 is nested more than %2 levels deep; split the expression into locals</source>
        <translation>la riga %1 è annidata per più di %2 livelli; suddividi l’espressione in locals</translation>
    </message>
    <message>
        <source>line %1 is not valid Terraform: expected %2</source>
        <translation>la riga %1 non è Terraform valido: era atteso %2</translation>
    </message>
    <message>
        <source>the “}” that closes this block</source>
        <translation>il “}” che chiude questo blocco</translation>
    </message>
    <message>
        <source>%1.%2 is known only after an apply; import the state file instead</source>
        <translation>%1.%2 è noto solo dopo un apply; importa invece il file di state</translation>
    </message>
    <message>
        <source>Castello cannot evaluate %1(); import the state file instead</source>
        <translation>Castello non può valutare %1(); importa invece il file di state</translation>
    </message>
    <message>
        <source>%1() does not accept these arguments</source>
        <translation>%1() non accetta questi argomenti</translation>
    </message>
    <message>
        <source>the value is too large or too deeply nested</source>
        <translation>il valore è troppo grande o troppo annidato</translation>
    </message>
    <message>
        <source>an OpenTofu project does not contain these settings; its README.md lists everything that you must add</source>
        <translation>un progetto OpenTofu non contiene queste impostazioni; il suo README.md elenca tutto ciò che devi aggiungere</translation>
    </message>
    <message>
        <source>No machines were found in these files. Specify Talos machine configs, a talconfig.yaml or topf.yaml, or a Terraform project or state with Proxmox VE VMs</source>
        <translation>Nessuna macchina trovata in questi file. Indica machine config di Talos, un talconfig.yaml o topf.yaml, oppure un progetto o uno state di Terraform con VM di Proxmox VE</translation>
    </message>
    <message>
        <source>custom installer images are not imported; Castello uses installers from the Image Factory</source>
        <translation>le immagini installer personalizzate non vengono importate; Castello usa gli installer dell&apos;Image Factory</translation>
    </message>
    <message>
        <source>Castello supports disk encryption only with nodeID, a KMS, or a TPM with Secure Boot; see cluster.diskEncryption</source>
        <translation>Castello supporta la cifratura dei dischi solo con nodeID, un KMS o un TPM con Secure Boot; vedi cluster.diskEncryption</translation>
    </message>
    <message>
        <source>not a valid IP address</source>
        <translation>indirizzo IP non valido</translation>
    </message>
    <message>
        <source>a taint is encrypted or unresolved; add it to the group by hand</source>
        <translation>un taint è cifrato o non risolto; aggiungilo a mano al gruppo</translation>
    </message>
    <message>
        <source>not an official Talos extension</source>
        <translation>non è un&apos;estensione ufficiale di Talos</translation>
    </message>
    <message>
        <source>the kernel argument is encrypted, unresolved or a secret</source>
        <translation>l’argomento del kernel è cifrato, non risolto o segreto</translation>
    </message>
    <message>
        <source>this schematic may include extensions that are missing from the castle&apos;s Talos image</source>
        <translation>questo schematic potrebbe includere estensioni che mancano nell’immagine Talos del castello</translation>
    </message>
    <message>
        <source>without the cluster&apos;s secrets, a deploy creates a different cluster; import them with the command “secrets import”</source>
        <translation>senza i segreti del cluster, un deploy crea un cluster diverso; importali con il comando “secrets import”</translation>
    </message>
    <message>
        <source>the document is nested too deeply</source>
        <translation>il documento è troppo annidato</translation>
    </message>
    <message>
        <source>not a machine config document or patch</source>
        <translation>non è un documento o una patch di una machine config</translation>
    </message>
    <message>
        <source>this JSON patch operation cannot be converted to a merge patch: %1 %2</source>
        <translation>questa operazione di JSON patch non si può convertire in una merge patch: %1 %2</translation>
    </message>
    <message>
        <source>not valid YAML: %1</source>
        <translation>YAML non valido: %1</translation>
    </message>
    <message>
        <source>cannot evaluate {{ %2 }} in line %1 of this template; import the output of “topf render” instead</source>
        <translation>impossibile valutare {{ %2 }} alla riga %1 di questo template; importa invece l’output di “topf render”</translation>
    </message>
    <message>
        <source>Castello supports only one address per machine in each network</source>
        <translation>Castello supporta un solo indirizzo per macchina in ogni rete</translation>
    </message>
    <message>
        <source>only the default route is imported</source>
        <translation>viene importata solo la route predefinita</translation>
    </message>
    <message>
        <source>this additional network was not imported; add a network to the castle, then give the group addresses in it</source>
        <translation>questa rete aggiuntiva non è stata importata; aggiungi una rete al castello, poi assegna al gruppo degli indirizzi in quella rete</translation>
    </message>
    <message>
        <source>VMs have plain network interfaces; configure bonds, bridges and VLANs on the host</source>
        <translation>le VM hanno interfacce di rete semplici; configura bond, bridge e VLAN sull’host</translation>
    </message>
    <message>
        <source>the machine type is not a valid Talos role</source>
        <translation>il tipo di macchina non è un ruolo valido di Talos</translation>
    </message>
    <message>
        <source>the talosconfig has no valid current context; select one with “talosctl config context”</source>
        <translation>il talosconfig non ha un contesto corrente valido; selezionane uno con “talosctl config context”</translation>
    </message>
    <message>
        <source>not an IP address; Castello needs static IP addresses</source>
        <translation>non è un indirizzo IP; Castello richiede indirizzi IP statici</translation>
    </message>
    <message>
        <source>no machine references this patch; to use it, list it under patches in the castle file</source>
        <translation>nessuna macchina fa riferimento a questa patch; per usarla, elencala in patches nel file del castello</translation>
    </message>
    <message>
        <source>to import this patch, also specify the file %1</source>
        <translation>per importare questa patch, indica anche il file %1</translation>
    </message>
    <message>
        <source>a castle has no equivalent setting; you may be able to set it with a patch</source>
        <translation>un castello non ha un’impostazione equivalente; potresti impostarla con una patch</translation>
    </message>
    <message>
        <source>the file is missing; restore it, or remove it from %1</source>
        <translation>il file manca; ripristinalo, oppure rimuovilo da %1</translation>
    </message>
    <message>
        <source>a .tfvars file can contain only literal values</source>
        <translation>un file .tfvars può contenere solo valori letterali</translation>
    </message>
    <message>
        <source>this secret is in plaintext; create a new one in Proxmox, and store it with castello secret set %1</source>
        <translation>questo segreto è in chiaro; creane uno nuovo in Proxmox e salvalo con castello secret set %1</translation>
    </message>
    <message>
        <source>no VM has the address %1</source>
        <translation>nessuna VM ha l’indirizzo %1</translation>
    </message>
    <message>
        <source>cannot determine which of these configs belongs to which VM</source>
        <translation>impossibile stabilire quale di queste configurazioni appartiene a quale VM</translation>
    </message>
    <message>
        <source>%1 is not among the imported files</source>
        <translation>%1 non è tra i file importati</translation>
    </message>
    <message>
        <source>%1 is sensitive, and a castle file is stored in plaintext</source>
        <translation>%1 è un dato sensibile, e il file del castello è salvato in chiaro</translation>
    </message>
    <message>
        <source>the source of %1 is not on this computer; import the state file instead</source>
        <translation>il sorgente di %1 non è su questo computer; importa invece il file di state</translation>
    </message>
    <message>
        <source>var.%1 has no value in any file; also specify the .tfvars file</source>
        <translation>var.%1 non ha un valore in nessun file; indica anche il file .tfvars</translation>
    </message>
    <message>
        <source>the module&apos;s source is not among the imported files; specify a folder that contains both the project and the module, or import the state file</source>
        <translation>il sorgente del modulo non è tra i file importati; indica una cartella che contiene sia il progetto sia il modulo, oppure importa il file di state</translation>
    </message>
    <message>
        <source>this resource is not a VM, so it is not imported</source>
        <translation>questa risorsa non è una VM, quindi non viene importata</translation>
    </message>
    <message>
        <source>The Terraform project is too complex to evaluate; import the output of “tofu show -json” instead</source>
        <translation>Il progetto Terraform è troppo complesso da valutare; importa invece l’output di “tofu show -json”</translation>
    </message>
    <message>
        <source>there are several variable files; specify only the one to use</source>
        <translation>ci sono più file di variabili; indica solo quello da usare</translation>
    </message>
    <message>
        <source>%1 cannot be imported: line %2 is not valid JSON. Generate the file again with “tofu show -json”</source>
        <translation>%1 non si può importare: la riga %2 non è JSON valido. Rigenera il file con “tofu show -json”</translation>
    </message>
    <message>
        <source>the state is encrypted; import the output of “tofu show -json” instead</source>
        <translation>lo state è cifrato; importa invece l’output di “tofu show -json”</translation>
    </message>
    <message>
        <source>the state contains no Proxmox VE VMs</source>
        <translation>lo state non contiene VM di Proxmox VE</translation>
    </message>
    <message>
        <source>a castle has no equivalent setting</source>
        <translation>un castello non ha un’impostazione equivalente</translation>
    </message>
    <message>
        <source>an additional disk has no size; add it to the group&apos;s dataDisks</source>
        <translation>un disco aggiuntivo non ha una dimensione; aggiungilo ai dataDisks del gruppo</translation>
    </message>
    <message>
        <source>this device needs a resource mapping in Proxmox; add the mapping&apos;s name to pciDevices or usbDevices</source>
        <translation>questo dispositivo richiede una mappatura di risorse in Proxmox; aggiungi il nome della mappatura a pciDevices o usbDevices</translation>
    </message>
    <message>
        <source>larger than the import limit of %1 MiB</source>
        <translation>supera il limite di importazione di %1 MiB</translation>
    </message>
    <message>
        <source>symbolic link, which the import does not follow</source>
        <translation>link simbolico, che l’importazione non segue</translation>
    </message>
    <message>
        <source>The import is limited to %1 files and %2 MiB; specify the folder of a single cluster</source>
        <translation>L’importazione è limitata a %1 file e %2 MiB; indica la cartella di un solo cluster</translation>
    </message>
    <message>
        <source>“%1” is not a readable file; specify the files to import</source>
        <translation>“%1” non è un file leggibile; indica i file da importare</translation>
    </message>
    <message>
        <source>no control plane node responds, and only control plane nodes have the cluster&apos;s secrets</source>
        <translation>nessun nodo del control plane risponde, e solo quei nodi hanno i segreti del cluster</translation>
    </message>
    <message>
        <source>all machines in a network must use the same value for this setting</source>
        <translation>tutte le macchine di una rete devono usare lo stesso valore per questa impostazione</translation>
    </message>
    <message>
        <source>the newest version contract (the Talos version of the config format) that matches these files</source>
        <translation>il contratto di versione (la versione Talos del formato di configurazione) più recente che corrisponde a questi file</translation>
    </message>
    <message>
        <source>the version contract (the Talos version of the config format) that best matches the machine configs</source>
        <translation>il contratto di versione (la versione Talos del formato di configurazione) che corrisponde meglio alle machine config</translation>
    </message>
    <message>
        <source>not imported, because Castello configures this setting itself</source>
        <translation>non importata, perché Castello configura da sé questa impostazione</translation>
    </message>
    <message>
        <source>Castello does not include this setting in the Talos image</source>
        <translation>Castello non include questa impostazione nell’immagine Talos</translation>
    </message>
    <message>
        <source>a value in a Terraform expression has the wrong type</source>
        <translation>un valore in un’espressione Terraform è del tipo sbagliato</translation>
    </message>
    <message>
        <source>the result of a Terraform expression is not a number</source>
        <translation>il risultato di un’espressione Terraform non è un numero</translation>
    </message>
    <message>
        <source>a line “%1” that closes the heredoc</source>
        <translation>il delimitatore “%1” su una riga, a chiusura dell’heredoc</translation>
    </message>
    <message>
        <source>a valid escape character (n, r, t, u, &quot; or \) after the \</source>
        <translation>un carattere di escape valido (n, r, t, u, &quot; oppure \) dopo \</translation>
    </message>
    <message>
        <source>Imported values</source>
        <translation>Valori importati</translation>
    </message>
    <message>
        <source>Assumed values</source>
        <translation>Valori ipotizzati</translation>
    </message>
    <message>
        <source>Settings not imported</source>
        <translation>Impostazioni non importate</translation>
    </message>
    <message>
        <source>this patch is applied to all machines, based on the file name</source>
        <translation>questa patch è applicata a tutte le macchine, in base al nome del file</translation>
    </message>
    <message>
        <source>this patch is applied to the control planes, based on the file name</source>
        <translation>questa patch è applicata ai control plane, in base al nome del file</translation>
    </message>
    <message>
        <source>this patch is applied to the workers, based on the file name</source>
        <translation>questa patch è applicata ai worker, in base al nome del file</translation>
    </message>
    <message>
        <source>the import does not run topf&apos;s nodesProvider program; to get its machines, import with --from-cluster</source>
        <translation>l’importazione non esegue il programma nodesProvider di topf; per ottenere le sue macchine, importa con --from-cluster</translation>
    </message>
    <message>
        <source>no file specifies the machine&apos;s role (control plane or worker); it was guessed from the names</source>
        <translation>nessun file specifica il ruolo della macchina (control plane o worker); è stato dedotto dai nomi</translation>
    </message>
    <message>
        <source>no file or name indicates the machine&apos;s role (control plane or worker); check that the assumed role is correct</source>
        <translation>nessun file o nome indica il ruolo della macchina (control plane o worker); controlla che il ruolo presunto sia corretto</translation>
    </message>
    <message>
        <source>the imported cluster endpoint is the address of one machine and is unreachable when that machine fails; the castle uses one endpoint for all control planes</source>
        <translation>l’endpoint importato del cluster è l’indirizzo di una sola macchina ed è irraggiungibile quando questa si guasta; il castello usa un unico endpoint per tutti i control plane</translation>
    </message>
    <message>
        <source>in a castle, the addresses of a group are consecutive, and each IPv6 address ends like the machine&apos;s IPv4 address</source>
        <translation>in un castello, gli indirizzi di un gruppo sono consecutivi, e ogni indirizzo IPv6 termina come l’indirizzo IPv4 della macchina</translation>
    </message>
    <message>
        <source>only the unencrypted values of this file were read: %1</source>
        <translation>sono stati letti solo i valori non cifrati di questo file: %1</translation>
    </message>
    <message>
        <source>the import source %1 has a different value for this setting, which takes precedence</source>
        <translation>la fonte importata %1 ha un valore diverso per questa impostazione, che ha la precedenza</translation>
    </message>
    <message>
        <source>the config of these machines is taken from other imported files</source>
        <translation>la configurazione di queste macchine è presa da altri file importati</translation>
    </message>
    <message>
        <source>this machine is treated as the same machine as %1, because their names end the same way</source>
        <translation>questa macchina è considerata la stessa macchina di %1, perché i nomi terminano allo stesso modo</translation>
    </message>
    <message>
        <source>the machine %1 has the same IP address as this machine</source>
        <translation>la macchina %1 ha lo stesso indirizzo IP di questa macchina</translation>
    </message>
    <message>
        <source>the Terraform value has no attribute or element “%1”</source>
        <translation>il valore Terraform non ha un attributo o elemento “%1”</translation>
    </message>
    <message>
        <source>no “%1” template directive at this position</source>
        <translation>nessuna direttiva di template “%1” in questa posizione</translation>
    </message>
    <message>
        <source>this file is not needed, because the Terraform state file %1 has all values</source>
        <translation>questo file non serve, perché il file di state di Terraform %1 contiene tutti i valori</translation>
    </message>
    <message>
        <source>Skipped by the import</source>
        <translation>Saltato dall’importazione</translation>
    </message>
    <message>
        <source>this machine config belongs to another cluster, %1</source>
        <translation>questa machine config appartiene a un altro cluster, %1</translation>
    </message>
    <message>
        <source>the list of machines is taken from other imported files; to query the running machines instead, import with --from-cluster</source>
        <translation>l’elenco delle macchine è preso da altri file importati; per interrogare invece le macchine in esecuzione, importa con --from-cluster</translation>
    </message>
    <message>
        <source>this is the machine config of a role (control plane or worker), and no file lists the machines that use it</source>
        <translation>questa è la machine config di un ruolo (control plane o worker), e nessun file elenca le macchine che la usano</translation>
    </message>
    <message>
        <source>the Terraform value %1 depends on itself</source>
        <translation>il valore Terraform %1 dipende da sé stesso</translation>
    </message>
</context>
<context>
    <name>castello::ImportCommand</name>
    <message>
        <source>&amp;Import…</source>
        <translation>Im&amp;porta…</translation>
    </message>
    <message>
        <source>Import a cluster: choose all of its files</source>
        <translation>Importa un cluster: scegli tutti i suoi file</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Tutti i file (*)</translation>
    </message>
    <message>
        <source>Nothing was imported. %1</source>
        <translation>Non è stato importato nulla. %1</translation>
    </message>
    <message>
        <source>Import a fol&amp;der…</source>
        <translation>Importa &amp;una cartella…</translation>
    </message>
    <message>
        <source>Import a cluster: choose its folder</source>
        <translation>Importa un cluster: scegli la sua cartella</translation>
    </message>
    <message>
        <source>Talos and Terraform (%1)</source>
        <translation>Talos e Terraform (%1)</translation>
    </message>
    <message>
        <source>S&amp;top the import</source>
        <translation>Fer&amp;ma l’importazione</translation>
    </message>
    <message>
        <source>Creates a castle from a cluster&apos;s files: machine configs, a talosconfig, talhelper, topf, Terraform</source>
        <translation>Crea un castello dai file di un cluster: configurazioni delle macchine, un talosconfig, talhelper, topf, Terraform</translation>
    </message>
    <message>
        <source>Creates a castle from all the files in a cluster&apos;s folder</source>
        <translation>Crea un castello da tutti i file nella cartella di un cluster</translation>
    </message>
    <message>
        <source>Querying the machines…</source>
        <translation>Interrogazione delle macchine…</translation>
    </message>
    <message>
        <source>Reading the files to import…</source>
        <translation>Lettura dei file da importare…</translation>
    </message>
</context>
<context>
    <name>castello::ImportPage</name>
    <message>
        <source>Import</source>
        <translation>Importazione</translation>
    </message>
    <message>
        <source>This castle was imported from your cluster. Nothing is saved or deployed yet; review what was assumed and left out.</source>
        <translation>Questo castello è stato importato dal tuo cluster. Ancora nessun salvataggio né deploy; controlla ciò che è stato ipotizzato e tralasciato.</translation>
    </message>
    <message>
        <source>In the castle</source>
        <translation>Nel castello</translation>
    </message>
    <message>
        <source>&amp;Open the castle</source>
        <translation>A&amp;pri il castello</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>Co&amp;py the table</source>
        <translation>&amp;Copia la tabella</translation>
    </message>
    <message>
        <source>Item</source>
        <translation>Elemento</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Origine</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Query the m&amp;achines</source>
        <translation>Interroga le &amp;macchine</translation>
    </message>
    <message>
        <source>Reads from the machines in the talosconfig, without changing them</source>
        <translation>Legge dalle macchine indicate nel talosconfig, senza modificarle</translation>
    </message>
    <message>
        <source>Settings that the import read, assumed or left out</source>
        <translation>Impostazioni che l&apos;importazione ha letto, ipotizzato o tralasciato</translation>
    </message>
    <message>
        <source>Original value</source>
        <translation>Valore originale</translation>
    </message>
</context>
<context>
    <name>castello::InspectorPanel</name>
    <message>
        <source>D&amp;uplicate</source>
        <translation>D&amp;uplica</translation>
    </message>
    <message>
        <source>Duplicates %1</source>
        <translation>Duplica %1</translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation>&amp;Rimuovi</translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation>Avanzate</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Impostazioni</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Ispettore</translation>
    </message>
    <message>
        <source>Live</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventi</translation>
    </message>
    <message>
        <source>Write the Hugo site&apos;s files…</source>
        <translation>Scrivi i file del sito Hugo…</translation>
    </message>
    <message>
        <source>The castle file cannot be parsed. Fix it in Code, then continue editing here.</source>
        <translation>Il file del castello non è leggibile. Correggilo in Codice, poi continua a modificare qui.</translation>
    </message>
    <message>
        <source>Opens this item in the provider&apos;s web interface, in your browser</source>
        <translation>Apre questo elemento nell&apos;interfaccia web del provider, nel browser</translation>
    </message>
    <message>
        <source>Removes %1 from the castle; can be undone</source>
        <translation>Rimuove %1 dal castello; si può annullare</translation>
    </message>
    <message>
        <source>A placeholder image runs until the site&apos;s first image is published.</source>
        <translation>Finché non viene pubblicata la prima immagine del sito, viene eseguita un&apos;immagine segnaposto.</translation>
    </message>
</context>
<context>
    <name>castello::IpAddress</name>
    <message>
        <source>“%1” is not an IP address; write it in full, for example 192.168.1.10 or fd00::10</source>
        <translation>“%1” non è un indirizzo IP; scrivilo per intero, per esempio 192.168.1.10 o fd00::10</translation>
    </message>
</context>
<context>
    <name>castello::ItemFinder</name>
    <message>
        <source>Item to find</source>
        <translation>Elemento da trovare</translation>
    </message>
    <message>
        <source>none</source>
        <comment>hits of a search</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>hits of a search</comment>
        <translation>%1 di %2</translation>
    </message>
    <message>
        <source>Name, address or %1</source>
        <translation>Nome, indirizzo o %1</translation>
    </message>
</context>
<context>
    <name>castello::JobCommands</name>
    <message>
        <source>Another operation is running. Wait for it or stop it, then try again.</source>
        <translation>È in corso un&apos;altra operazione. Attendi che finisca o fermala, poi riprova.</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>In&amp;terrompi</translation>
    </message>
</context>
<context>
    <name>castello::Journal</name>
    <message>
        <source>the journal in %1 cannot be written, so no further steps are started; free up disk space or make the folder writable, and run again</source>
        <translation>impossibile scrivere il journal in %1, quindi non vengono avviati altri passaggi; libera spazio sul disco o rendi scrivibile la cartella, poi esegui di nuovo</translation>
    </message>
</context>
<context>
    <name>castello::KeyStore</name>
    <message>
        <source>store it with “castello secret set %1”</source>
        <translation>salvala con “castello secret set %1”</translation>
    </message>
</context>
<context>
    <name>castello::KeyStores</name>
    <message>
        <source>“%1” is not a key store; use keychain, environment or file:PATH</source>
        <translation>“%1” non è un archivio delle chiavi; usa keychain, environment o file:PERCORSO</translation>
    </message>
</context>
<context>
    <name>castello::KubeconfigCommand</name>
    <message>
        <source>Save the &amp;kubeconfig…</source>
        <translation>Salva il &amp;kubeconfig…</translation>
    </message>
    <message>
        <source>Save the kubeconfig</source>
        <translation>Salva il kubeconfig</translation>
    </message>
    <message>
        <source>Writes the secret file that kubectl needs to reach the cluster</source>
        <translation>Scrive il file segreto con cui kubectl raggiunge il cluster</translation>
    </message>
    <message>
        <source>Only you can read the saved kubeconfig. Try it: kubectl --kubeconfig %1 get nodes</source>
        <translation>Solo tu puoi leggere il kubeconfig salvato. Per provarlo: kubectl --kubeconfig %1 get nodes</translation>
    </message>
</context>
<context>
    <name>castello::Lab</name>
    <message>
        <source>The lab cannot open a port on this computer.</source>
        <translation>Il lab non può aprire una porta su questo computer.</translation>
    </message>
    <message>
        <source>The lab cannot open its control socket %1.</source>
        <translation>Il lab non può aprire il suo socket di controllo %1.</translation>
    </message>
    <message>
        <source>Nothing responds at %1 port %2 in the simulated lab.</source>
        <translation>Nel lab simulato non risponde nulla su %1, porta %2.</translation>
    </message>
    <message>
        <source>The simulated lab does not respond; start it again.</source>
        <translation>Il lab simulato non risponde; riavvialo.</translation>
    </message>
    <message>
        <source>The request to the simulated lab was cancelled.</source>
        <translation>La richiesta al lab simulato è stata annullata.</translation>
    </message>
    <message>
        <source>The simulated lab rejected the request.</source>
        <translation>Il lab simulato ha rifiutato la richiesta.</translation>
    </message>
    <message>
        <source>The simulated lab (%1) cannot be started; build or install it in the same folder as castello.</source>
        <translation>Impossibile avviare il lab simulato (%1); compilalo o installalo nella stessa cartella di castello.</translation>
    </message>
    <message>
        <source>The running lab has a different version (%1); stop it with &quot;castello lab stop&quot;.</source>
        <translation>Il lab in esecuzione ha una versione diversa (%1); fermalo con &quot;castello lab stop&quot;.</translation>
    </message>
    <message>
        <source>The simulated lab does not respond; see its log in %1.</source>
        <translation>Il lab simulato non risponde; consulta il suo log in %1.</translation>
    </message>
    <message>
        <source>the simulated lab&apos;s in-memory key store</source>
        <translation>l’archivio delle chiavi in memoria del lab simulato</translation>
    </message>
</context>
<context>
    <name>castello::Lifetime</name>
    <message>
        <source>“%1” is not a valid duration; use a whole number followed by m (minutes), h (hours) or d (days), for example 12h</source>
        <translation>“%1” non è una durata valida; usa un numero intero seguito da m (minuti), h (ore) o d (giorni), per esempio 12h</translation>
    </message>
</context>
<context>
    <name>castello::LifetimeNotice</name>
    <message>
        <source>%1 expired on %2.</source>
        <translation>%1 è scaduto il %2.</translation>
    </message>
    <message>
        <source>%1 expires on %2.</source>
        <translation>%1 scade il %2.</translation>
    </message>
    <message>
        <source>De&amp;stroy…</source>
        <translation>Di&amp;struggi…</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Salva</translation>
    </message>
    <message>
        <source>Time runs %1 times faster in the simulated lab.</source>
        <translation>Nel lab simulato il tempo scorre %1 volte più veloce.</translation>
    </message>
    <message>
        <source>Extend cluster &amp;lifetime</source>
        <translation>Pro&amp;lunga la durata</translation>
    </message>
    <message>
        <source>Extend the cluster&apos;s lifetime</source>
        <translation>Prolunga la durata del cluster</translation>
    </message>
    <message>
        <source>The lifetime of cluster %1 is now %2. Save the castle to write this change to the file.</source>
        <translation>La durata del cluster %1 ora è %2. Salva il castello per scrivere la modifica nel file.</translation>
    </message>
</context>
<context>
    <name>castello::LineField</name>
    <message>
        <source>Suggestions</source>
        <translation>Suggerimenti</translation>
    </message>
    <message>
        <source>Suggestions (Alt+Down in the field)</source>
        <translation>Suggerimenti (Alt+Giù nel campo)</translation>
    </message>
    <message>
        <source>Choose from a list</source>
        <translation>Scegli da un elenco</translation>
    </message>
    <message>
        <source>Choose from a list (Alt+Down in the field)</source>
        <translation>Scegli da un elenco (Alt+Giù nel campo)</translation>
    </message>
    <message>
        <source>values differ</source>
        <translation>valori diversi</translation>
    </message>
</context>
<context>
    <name>castello::LinkDialog</name>
    <message>
        <source>Traefik sends requests for this name to the application. Point the name’s DNS record to Traefik.</source>
        <translation>Traefik invia all’applicazione le richieste per questo nome. Fai puntare a Traefik il record DNS del nome.</translation>
    </message>
    <message>
        <source>&amp;Host name</source>
        <translation>Nome &amp;host</translation>
    </message>
    <message>
        <source>Longhorn stores the volume. It can grow later, but it cannot shrink.</source>
        <translation>Il volume è conservato da Longhorn. In seguito può crescere, ma non ridursi.</translation>
    </message>
    <message>
        <source>&amp;Size</source>
        <translation>&amp;Dimensione</translation>
    </message>
    <message>
        <source>&amp;Mount path</source>
        <translation>Percorso di &amp;mount</translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation>&amp;Connetti</translation>
    </message>
</context>
<context>
    <name>castello::LivingPanel</name>
    <message>
        <source>Only %1</source>
        <translation>Solo %1</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtra</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Riprova</translation>
    </message>
    <message>
        <source>Shows only entries for the item that is selected on the canvas</source>
        <translation>Mostra solo le voci relative all’elemento selezionato nel canvas</translation>
    </message>
    <message>
        <source>Castello cannot query the cluster</source>
        <translation>Castello non riesce a interrogare il cluster</translation>
    </message>
</context>
<context>
    <name>castello::LoginBox</name>
    <message>
        <source>2  Sign in</source>
        <translation>2  Accesso</translation>
    </message>
    <message>
        <source>C&amp;onnect</source>
        <translation>C&amp;onnetti</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>Utente e password</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>&amp;Utente</translation>
    </message>
    <message>
        <source>Token &amp;ID</source>
        <translation>&amp;ID del token</translation>
    </message>
    <message>
        <source>Pas&amp;sword</source>
        <translation>Pa&amp;ssword</translation>
    </message>
    <message>
        <source>USER@REALM!NAME, as Proxmox lists it under Permissions, API Tokens</source>
        <translation>UTENTE@REALM!NOME, come lo elenca Proxmox in Permissions, API Tokens</translation>
    </message>
    <message>
        <source>A two-factor code is requested later</source>
        <translation>Il codice a due fattori viene chiesto dopo</translation>
    </message>
    <message>
        <source>A two-factor code is requested when needed and never stored.</source>
        <translation>Il codice a due fattori viene chiesto quando serve e non viene mai salvato.</translation>
    </message>
    <message>
        <source>No token yet? &amp;Commands to create one</source>
        <translation>Ancora nessun token? &amp;Comandi per crearlo</translation>
    </message>
    <message>
        <source>API token: only the privileges that you grant</source>
        <translation>Token API: solo i privilegi che concedi</translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation>A&amp;ccedi con</translation>
    </message>
    <message>
        <source>Include the realm, for example root@pam or name@pve</source>
        <translation>Includi il realm, per esempio root@pam o nome@pve</translation>
    </message>
    <message>
        <source>Proxmox shows the secret only once, when the token is created</source>
        <translation>Proxmox mostra il segreto una sola volta, alla creazione del token</translation>
    </message>
    <message>
        <source>Run these commands as root on a host (in the web interface: select the host, then Shell). The token&apos;s secret is printed only once, as “value”. The commands grant only the privileges that a deploy needs; run them again if you change the choices below.</source>
        <translation>Esegui questi comandi come root su un host (nell&apos;interfaccia web: seleziona l&apos;host, poi Shell). Il segreto del token viene mostrato una sola volta, come “value”. I comandi concedono solo i privilegi necessari al deploy; eseguili di nuovo se cambi le scelte qui sotto.</translation>
    </message>
    <message>
        <source>Token &amp;secret</source>
        <translation>&amp;Segreto del token</translation>
    </message>
    <message>
        <source>The secret is stored as “%1” in %2, never in the castle file. Leave empty to use the stored value.</source>
        <translation>Il segreto viene salvato come “%1” (%2), mai nel file del castello. Lascia vuoto per usare il valore già salvato.</translation>
    </message>
</context>
<context>
    <name>castello::LogsPanel</name>
    <message>
        <source>The logs of kernels, Talos services and pods are shown here as they are written.</source>
        <translation>Qui scorrono in diretta i log di kernel, servizi Talos e pod.</translation>
    </message>
    <message>
        <source>Previous</source>
        <translation>Precedente</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Salva…</translation>
    </message>
    <message>
        <source>Show only lines with this text</source>
        <translation>Mostra solo le righe con questo testo</translation>
    </message>
    <message>
        <source>Waiting for the log…</source>
        <translation>In attesa del log…</translation>
    </message>
    <message>
        <source>The log was interrupted; reconnecting: %1</source>
        <translation>Log interrotto; riconnessione in corso: %1</translation>
    </message>
    <message>
        <source>The log ends here.</source>
        <translation>Il log finisce qui.</translation>
    </message>
    <message>
        <source>Follow</source>
        <translation>Segui</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausa</translation>
    </message>
    <message>
        <source>Save the log</source>
        <translation>Salva il log</translation>
    </message>
    <message>
        <source>The log was not saved</source>
        <translation>Il log non è stato salvato</translation>
    </message>
    <message>
        <source>Shows the container&apos;s log from before its last crash</source>
        <translation>Mostra il log del container precedente al suo ultimo crash</translation>
    </message>
    <message>
        <source>The selected item has no log.</source>
        <translation>L’elemento selezionato non ha un log.</translation>
    </message>
    <message numerus="yes">
        <source>Paused; %n new line(s) waiting.</source>
        <translation>
            <numerusform>In pausa; %n nuova riga in attesa.</numerusform>
            <numerusform>In pausa; %n nuove righe in attesa.</numerusform>
        </translation>
    </message>
    <message>
        <source>Source of the log</source>
        <translation>Origine del log</translation>
    </message>
    <message>
        <source>%1 (kernel log)</source>
        <translation>%1 (log del kernel)</translation>
    </message>
</context>
<context>
    <name>castello::MacAddress</name>
    <message>
        <source>“%1” is not a valid MAC address for a network interface; use six pairs of hexadecimal digits, for example BC:24:11:00:01:55</source>
        <translation>“%1” non è un indirizzo MAC valido per un&apos;interfaccia di rete; usa sei coppie di cifre esadecimali, per esempio BC:24:11:00:01:55</translation>
    </message>
</context>
<context>
    <name>castello::MainWindow</name>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>&amp;Ripeti</translation>
    </message>
    <message>
        <source>Se&amp;ttings…</source>
        <translation>Impos&amp;tazioni…</translation>
    </message>
    <message>
        <source>Language, theme, secrets, lab and shortcuts</source>
        <translation>Lingua, tema, segreti, lab e scorciatoie</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>Esc&amp;i</translation>
    </message>
    <message>
        <source>Closes the window</source>
        <translation>Chiude la finestra</translation>
    </message>
    <message>
        <source>&amp;Commands…</source>
        <translation>&amp;Comandi…</translation>
    </message>
    <message>
        <source>Finds any command by a few letters</source>
        <translation>Trova qualsiasi comando con poche lettere</translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation>Ripristina &amp;disposizione</translation>
    </message>
    <message>
        <source>F&amp;ull screen</source>
        <translation>Scher&amp;mo intero</translation>
    </message>
    <message>
        <source>&amp;Welcome</source>
        <translation>&amp;Benvenuto</translation>
    </message>
    <message>
        <source>Shows the welcome page; the castle stays open</source>
        <translation>Mostra la pagina di benvenuto; il castello resta aperto</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts…</source>
        <translation>Scorciatoie da &amp;tastiera…</translation>
    </message>
    <message>
        <source>&amp;About Castello</source>
        <translation>&amp;Informazioni su Castello</translation>
    </message>
    <message>
        <source>Version and licence</source>
        <translation>Versione e licenza</translation>
    </message>
    <message>
        <source>This is a sample. Press Deploy to rehearse it: nothing leaves this computer.</source>
        <translation>Questo è un esempio. Premi Deploy per provarlo: nulla esce da questo computer.</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;Deploy</translation>
    </message>
    <message>
        <source>%1[*] — Castello</source>
        <translation>%1[*] — Castello</translation>
    </message>
    <message>
        <source>Nothing to undo</source>
        <translation>Niente da annullare</translation>
    </message>
    <message>
        <source>Nothing to redo</source>
        <translation>Niente da ripetere</translation>
    </message>
    <message>
        <source>Open a castle first</source>
        <translation>Prima apri un castello</translation>
    </message>
    <message>
        <source>Settings…</source>
        <translation>Impostazioni…</translation>
    </message>
    <message>
        <source>Log file</source>
        <translation>File di log</translation>
    </message>
    <message>
        <source>No program could open the log. The file is:</source>
        <translation>Nessun programma ha potuto aprire il log. Il file è:</translation>
    </message>
    <message>
        <source>Nothing has been logged yet. The file will be:</source>
        <translation>Non è stato ancora registrato nulla. Il file sarà:</translation>
    </message>
    <message>
        <source>Open the &amp;log file</source>
        <translation>Apri il file di &amp;log</translation>
    </message>
    <message>
        <source>Shows Castello’s calls to servers, and the steps of its runs</source>
        <translation>Mostra le chiamate di Castello ai server e i passi delle sue esecuzioni</translation>
    </message>
    <message>
        <source>Menu bar</source>
        <translation>Barra dei menu</translation>
    </message>
    <message>
        <source>Shows the menus in a bar of their own</source>
        <translation>Mostra i menu in una barra separata</translation>
    </message>
    <message>
        <source>The castle does not use %1</source>
        <translation>Il castello non usa %1</translation>
    </message>
    <message>
        <source>Set-up checklist</source>
        <translation>Lista di configurazione</translation>
    </message>
    <message>
        <source>Switches to the real target, and checks credentials, addresses, keys and Git</source>
        <translation>Passa alla destinazione reale e controlla credenziali, indirizzi, chiavi e Git</translation>
    </message>
    <message>
        <source>The last rehearsal of this castle did not finish. Resume shows the remaining steps for the current castle, and runs them after you confirm.</source>
        <translation>L&apos;ultima prova di questo castello non è stata completata. Riprendi mostra i passi rimanenti per il castello attuale e li esegue dopo la tua conferma.</translation>
    </message>
    <message>
        <source>The last run of this castle on its real providers did not finish. Resume shows the remaining steps for the current castle, and runs them after you confirm.</source>
        <translation>L&apos;ultima esecuzione di questo castello sui provider reali non è stata completata. Riprendi mostra i passi rimanenti per il castello attuale e li esegue dopo la tua conferma.</translation>
    </message>
    <message>
        <source>Restores the default layout of the panels</source>
        <translation>Ripristina la disposizione predefinita dei pannelli</translation>
    </message>
    <message>
        <source>Enters or leaves full screen mode</source>
        <translation>Attiva o disattiva la modalità a schermo intero</translation>
    </message>
    <message>
        <source>Lists all shortcuts, and lets you change them</source>
        <translation>Elenca tutte le scorciatoie e permette di modificarle</translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation>Ri&amp;prendi l&apos;esecuzione…</translation>
    </message>
    <message>
        <source>Leave the welcome page first</source>
        <translation>Esci prima dalla pagina di benvenuto</translation>
    </message>
</context>
<context>
    <name>castello::MaintenanceCommands</name>
    <message>
        <source>Back up now</source>
        <translation>Esegui il backup</translation>
    </message>
    <message>
        <source>Backs up every Longhorn volume, and waits for the result</source>
        <translation>Esegue il backup di ogni volume Longhorn e ne attende l&apos;esito</translation>
    </message>
    <message>
        <source>Backing up the volumes…</source>
        <translation>Backup dei volumi…</translation>
    </message>
    <message>
        <source>Run due maintenance</source>
        <translation>Esegui la manutenzione prevista</translation>
    </message>
    <message>
        <source>Recover etcd…</source>
        <translation>Ripristina etcd…</translation>
    </message>
    <message>
        <source>Recover etcd from a file…</source>
        <translation>Ripristina etcd da un file…</translation>
    </message>
    <message>
        <source>Restores etcd from a snapshot that you choose</source>
        <translation>Ripristina etcd da uno snapshot a tua scelta</translation>
    </message>
    <message>
        <source>Choose an etcd snapshot</source>
        <translation>Scegli uno snapshot di etcd</translation>
    </message>
    <message>
        <source>Adopt a VM…</source>
        <translation>Adotta una VM…</translation>
    </message>
    <message>
        <source>Makes an existing, stopped VM one of the castle&apos;s machines</source>
        <translation>Rende una VM esistente e spenta una macchina del castello</translation>
    </message>
    <message>
        <source>Add Backups from the palette first, and deploy</source>
        <translation>Aggiungi prima Backup dalla tavolozza ed esegui il deploy</translation>
    </message>
    <message>
        <source>Checking the members of etcd…</source>
        <translation>Controllo dei membri di etcd…</translation>
    </message>
    <message>
        <source>Recovering etcd…</source>
        <translation>Ripristino di etcd…</translation>
    </message>
    <message>
        <source>Recover etcd of %1?</source>
        <translation>Ripristinare etcd di %1?</translation>
    </message>
    <message>
        <source>Type the castle&apos;s name, %1, to confirm</source>
        <translation>Per confermare scrivi il nome del castello, %1</translation>
    </message>
    <message>
        <source>Every machine of the castle has a VM. Add a machine first.</source>
        <translation>Ogni macchina del castello ha già una VM. Aggiungi prima una macchina.</translation>
    </message>
    <message>
        <source>Adopt a VM</source>
        <translation>Adotta una VM</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Macchina</translation>
    </message>
    <message>
        <source>Enter the ID of the VM.</source>
        <translation>Inserisci l&apos;ID della VM.</translation>
    </message>
    <message>
        <source>Reading the VM…</source>
        <translation>Lettura della VM…</translation>
    </message>
    <message>
        <source>Adopt VM %1 as %2?</source>
        <translation>Adottare la VM %1 come %2?</translation>
    </message>
    <message>
        <source>Adopting the VM…</source>
        <translation>Adozione della VM…</translation>
    </message>
    <message>
        <source>Takes an etcd snapshot if one is due, updates the list of volumes, and renews exported configs</source>
        <translation>Crea uno snapshot di etcd se è previsto, aggiorna l&apos;elenco dei volumi e rinnova le configurazioni esportate</translation>
    </message>
    <message>
        <source>Restores etcd after it has permanently lost its quorum</source>
        <translation>Ripristina etcd dopo la perdita definitiva del quorum</translation>
    </message>
    <message>
        <source>Running scheduled maintenance…</source>
        <translation>Manutenzione programmata in corso…</translation>
    </message>
    <message>
        <source>Recover etcd</source>
        <translation>Ripristina etcd</translation>
    </message>
    <message>
        <source>The name does not match the castle&apos;s name.</source>
        <translation>Il nome non corrisponde a quello del castello.</translation>
    </message>
    <message>
        <source>The VM to adopt must be stopped. The next step shows what changes.</source>
        <translation>La VM da adottare deve essere spenta. Il passo successivo mostra che cosa cambia.</translation>
    </message>
    <message>
        <source>Review the changes…</source>
        <translation>Rivedi le modifiche…</translation>
    </message>
    <message>
        <source>&amp;Adopt the VM</source>
        <translation>A&amp;dotta la VM</translation>
    </message>
</context>
<context>
    <name>castello::Mebibytes</name>
    <message>
        <source>“%1” is not a valid size; use a whole number with MiB, GiB or TiB, for example 8GiB</source>
        <translation>“%1” non è una dimensione valida; usa un numero intero con MiB, GiB o TiB, per esempio 8GiB</translation>
    </message>
</context>
<context>
    <name>castello::MessageBar</name>
    <message>
        <source>Dismiss this message</source>
        <translation>Chiudi questo messaggio</translation>
    </message>
</context>
<context>
    <name>castello::MigrateCommand</name>
    <message>
        <source>Migrate a machine…</source>
        <translation>Migra una macchina…</translation>
    </message>
    <message>
        <source>Moves the VM of a machine to another host</source>
        <translation>Sposta la VM di una macchina su un altro host</translation>
    </message>
    <message>
        <source>Machines in a cloud cannot be migrated</source>
        <translation>Le macchine in un cloud non si possono migrare</translation>
    </message>
    <message>
        <source>No machine is deployed yet</source>
        <translation>Non è ancora stato eseguito il deploy di nessuna macchina</translation>
    </message>
    <message>
        <source>Migrate a machine</source>
        <translation>Migra una macchina</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Macchina</translation>
    </message>
    <message>
        <source>New host</source>
        <translation>Nuovo host</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 su %2</translation>
    </message>
    <message>
        <source>The castle has no other host. Add one from the palette.</source>
        <translation>Il castello non ha altri host. Aggiungine uno dalla tavolozza.</translation>
    </message>
    <message>
        <source>The next step shows whether the machine keeps running during the migration. Nothing moves before you confirm it.</source>
        <translation>Il passo successivo mostra se la macchina resta in esecuzione durante la migrazione. Nulla viene spostato prima della tua conferma.</translation>
    </message>
    <message>
        <source>Review the migration…</source>
        <translation>Rivedi la migrazione…</translation>
    </message>
</context>
<context>
    <name>castello::MoveCommand</name>
    <message>
        <source>Move to another provider…</source>
        <translation>Sposta su un altro provider…</translation>
    </message>
    <message>
        <source>The castle has no other provider: add a cloud from the palette</source>
        <translation>Il castello non ha altri provider: aggiungi un cloud dalla tavolozza</translation>
    </message>
    <message>
        <source>Deploys the cluster with its data on another provider, then destroys it on the current one</source>
        <translation>Crea il cluster con i suoi dati su un altro provider, poi lo distrugge su quello attuale</translation>
    </message>
    <message>
        <source>Move the cluster to</source>
        <translation>Sposta il cluster su</translation>
    </message>
    <message>
        <source>Move cluster %1 to another provider</source>
        <translation>Sposta il cluster %1 su un altro provider</translation>
    </message>
    <message>
        <source>The volumes move to the other provider through their backups in an S3 bucket. The next step shows the plan.</source>
        <translation>I volumi passano all&apos;altro provider tramite i loro backup in un bucket S3. Il passo successivo mostra il piano.</translation>
    </message>
    <message>
        <source>Review the plan…</source>
        <translation>Rivedi il piano…</translation>
    </message>
    <message>
        <source>Move the cluster without its volumes, and lose their data</source>
        <translation>Sposta il cluster senza i volumi, perdendone i dati</translation>
    </message>
    <message>
        <source>Planning the move of the cluster to another provider…</source>
        <translation>Pianificazione dello spostamento del cluster su un altro provider…</translation>
    </message>
    <message>
        <source>Starting the move of the cluster to another provider…</source>
        <translation>Avvio dello spostamento del cluster su un altro provider…</translation>
    </message>
</context>
<context>
    <name>castello::NameEditor</name>
    <message>
        <source>New name</source>
        <translation>Nuovo nome</translation>
    </message>
</context>
<context>
    <name>castello::NowBox</name>
    <message>
        <source>There is no live data for this selection. Deploy the castle, and select one item.</source>
        <translation>Non ci sono dati in tempo reale per questa selezione. Esegui il deploy e seleziona un solo elemento.</translation>
    </message>
</context>
<context>
    <name>castello::NumberField</name>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>values differ</source>
        <translation>valori diversi</translation>
    </message>
</context>
<context>
    <name>castello::OfferBox</name>
    <message>
        <source>Trust the server&apos;s certificate authorit&amp;y</source>
        <translation>Fidati della CA del ser&amp;ver</translation>
    </message>
    <message>
        <source>Hosts for the castle</source>
        <translation>Host per il castello</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>&amp;Host</translation>
    </message>
    <message>
        <source>&amp;Resource pool</source>
        <translation>Pool di &amp;risorse</translation>
    </message>
    <message>
        <source>Storage for the machines&apos; disks</source>
        <translation>Storage per i dischi delle macchine</translation>
    </message>
    <message>
        <source>%1, offline</source>
        <translation>%1, offline</translation>
    </message>
    <message numerus="yes">
        <source>%1, %n core(s), %2</source>
        <translation>
            <numerusform>%1, %n core, %2</numerusform>
            <numerusform>%1, %n core, %2</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has %2 free.</source>
        <translation>%1 ha %2 liberi.</translation>
    </message>
    <message>
        <source>All machines of the castle are created in this resource pool. A dedicated pool limits the privileges that the token needs</source>
        <translation>Tutte le macchine del castello vengono create in questo pool di risorse. Un pool dedicato limita i privilegi necessari al token</translation>
    </message>
    <message>
        <source>Storage for the boot image; it must allow the content type “import” or “iso”</source>
        <translation>Storage per l&apos;immagine di avvio; deve accettare il tipo di contenuto “import” o “iso”</translation>
    </message>
    <message>
        <source>Proxmox renews a server&apos;s certificate within two years. Its CA is valid for ten years and signs the certificates of all hosts</source>
        <translation>Proxmox rinnova il certificato di un server entro due anni. La sua CA vale dieci anni e firma i certificati di tutti gli host</translation>
    </message>
    <message>
        <source>Bridge for %1</source>
        <translation>Bridge per %1</translation>
    </message>
    <message>
        <source>Proxmox bridge or VNet that connects to this network</source>
        <translation>Bridge o VNet di Proxmox collegato a questa rete</translation>
    </message>
    <message>
        <source>The token sees no storage on these hosts: either it lacks privileges, or the hosts have no storage in common. Type the storage names, and see the check below.</source>
        <translation>Il token non vede alcuno storage su questi host: gli mancano dei privilegi, oppure gli host non hanno storage in comune. Digita i nomi degli storage e guarda la verifica qui sotto.</translation>
    </message>
    <message>
        <source>No storage allows the content type “%1”. Allow it, for example with “pvesm set %2 --content %3”, and check again.</source>
        <translation>Nessuno storage accetta il tipo di contenuto “%1”. Consentilo, per esempio con “pvesm set %2 --content %3”, e verifica di nuovo.</translation>
    </message>
    <message>
        <source>&amp;Disk storage</source>
        <translation>Storage dei &amp;dischi</translation>
    </message>
    <message>
        <source>I&amp;mage storage</source>
        <translation>Storage delle i&amp;mmagini</translation>
    </message>
    <message>
        <source>3  Hosts, storage and networks to use</source>
        <translation>3  Host, storage e reti da usare</translation>
    </message>
</context>
<context>
    <name>castello::OpenSite</name>
    <message>
        <source>the lab does not simulate %1, so this castle cannot be rehearsed</source>
        <translation>il lab non simula %1, quindi questo castello non può essere provato</translation>
    </message>
</context>
<context>
    <name>castello::OperationCommands</name>
    <message>
        <source>&amp;Restart…</source>
        <translation>&amp;Riavvia…</translation>
    </message>
    <message>
        <source>Drains and restarts the machine, or restarts the workload&apos;s pods</source>
        <translation>Fa il drain della macchina e la riavvia, o riavvia i pod del workload</translation>
    </message>
    <message>
        <source>&amp;Cordon…</source>
        <translation>&amp;Cordon…</translation>
    </message>
    <message>
        <source>Keeps new pods off the machine</source>
        <translation>Impedisce di schedulare nuovi pod sulla macchina</translation>
    </message>
    <message>
        <source>&amp;Drain…</source>
        <translation>&amp;Drain…</translation>
    </message>
    <message>
        <source>Cordons the machine and evicts its pods</source>
        <translation>Mette la macchina in cordon e ne sposta i pod</translation>
    </message>
    <message>
        <source>&amp;Uncordon…</source>
        <translation>&amp;Uncordon…</translation>
    </message>
    <message>
        <source>Lets pods be scheduled on the machine again</source>
        <translation>Consente di nuovo di schedulare pod sulla macchina</translation>
    </message>
    <message>
        <source>Sc&amp;ale…</source>
        <translation>Sc&amp;ala…</translation>
    </message>
    <message>
        <source>Sets the replicas of a Deployment or StatefulSet</source>
        <translation>Imposta le repliche di un Deployment o di uno StatefulSet</translation>
    </message>
    <message>
        <source>“%1” is still running. Close anyway?</source>
        <translation>“%1” è ancora in corso. Chiudere lo stesso?</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>&amp;Interrompi e chiudi</translation>
    </message>
    <message>
        <source>Wait for the current operation, or stop it</source>
        <translation>Attendi l’operazione in corso, o interrompila</translation>
    </message>
    <message>
        <source>Select a machine or an application, or a workload in Health</source>
        <translation>Seleziona una macchina o un’applicazione, oppure un workload in Stato</translation>
    </message>
    <message>
        <source>Select a machine first</source>
        <translation>Prima seleziona una macchina</translation>
    </message>
    <message>
        <source>Select an application, or a Deployment or StatefulSet in Health</source>
        <translation>Seleziona un’applicazione, oppure un Deployment o uno StatefulSet in Stato</translation>
    </message>
    <message>
        <source>&amp;Replicas of %1:</source>
        <translation>&amp;Repliche di %1:</translation>
    </message>
    <message>
        <source>Done: %1</source>
        <translation>Fatto: %1</translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation>In&amp;terrompi</translation>
    </message>
    <message>
        <source>Mar&amp;k out of service…</source>
        <translation>Segna fuori ser&amp;vizio…</translation>
    </message>
    <message>
        <source>Restore a &amp;backup…</source>
        <translation>Ripristina un bac&amp;kup…</translation>
    </message>
    <message>
        <source>Restore a backup</source>
        <translation>Ripristina un backup</translation>
    </message>
    <message>
        <source>&amp;Backup of %1:</source>
        <translation>&amp;Backup di %1:</translation>
    </message>
    <message>
        <source>Looking for backups…</source>
        <translation>Ricerca dei backup…</translation>
    </message>
    <message>
        <source>An operation is still running. Close anyway?</source>
        <translation>Un&apos;operazione è ancora in corso. Chiudere comunque?</translation>
    </message>
    <message>
        <source>The cluster stays as it is now until you start the operation again.</source>
        <translation>Il cluster resta com&apos;è finché non riavvii l&apos;operazione.</translation>
    </message>
    <message>
        <source>The castle has no Longhorn volumes</source>
        <translation>Il castello non ha volumi Longhorn</translation>
    </message>
    <message>
        <source>The next step lists the volume&apos;s backups.</source>
        <translation>Il passo successivo elenca i backup del volume.</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Avanti</translation>
    </message>
    <message>
        <source>Marks a failed node out of service, so that its pods and volumes move to other nodes; the machine must be powered off</source>
        <translation>Segna un nodo guasto come fuori servizio, così i suoi pod e volumi passano ad altri nodi; la macchina deve essere spenta</translation>
    </message>
    <message>
        <source>Restores the volume from one of its backups</source>
        <translation>Ripristina il volume da uno dei suoi backup</translation>
    </message>
    <message>
        <source>The machine may stay cordoned or switched off until you run the operation again.</source>
        <translation>La macchina può restare in cordon o spenta finché non ripeti l’operazione.</translation>
    </message>
    <message>
        <source>%1 has no backup. The Backups component, in the palette, creates backups on a schedule.</source>
        <translation>%1 non ha backup. Il componente Backup, nella tavolozza, li esegue periodicamente.</translation>
    </message>
    <message>
        <source>%1, in the simulated lab?</source>
        <translation>%1, nel lab simulato?</translation>
    </message>
    <message>
        <source>%1, in cluster %2?</source>
        <comment>operation, castle</comment>
        <translation>%1, nel cluster %2?</translation>
    </message>
    <message>
        <source>Host %1 has &amp;no power: continue</source>
        <translation>L&apos;host %1 è &amp;senza corrente: prosegui</translation>
    </message>
    <message>
        <source>Scale a workload</source>
        <translation>Scala un workload</translation>
    </message>
    <message>
        <source>Checking the impact of the operation…</source>
        <translation>Verifica dell&apos;impatto dell&apos;operazione…</translation>
    </message>
</context>
<context>
    <name>castello::OutlinePanel</name>
    <message>
        <source>&amp;Show on the canvas	Enter</source>
        <translation>Mo&amp;stra nel canvas	Invio</translation>
    </message>
    <message>
        <source>&amp;Edit	F2</source>
        <translation>&amp;Modifica	F2</translation>
    </message>
    <message>
        <source>&amp;Duplicate	Ctrl+D</source>
        <translation>&amp;Duplica	Ctrl+D</translation>
    </message>
    <message>
        <source>&amp;Remove	Del</source>
        <translation>&amp;Rimuovi	Canc</translation>
    </message>
    <message>
        <source>One machine &amp;more in the group	+</source>
        <translation>&amp;Una macchina in più nel gruppo	+</translation>
    </message>
    <message>
        <source>One machine &amp;less in the group	-</source>
        <translation>Una macchina in m&amp;eno nel gruppo	-</translation>
    </message>
</context>
<context>
    <name>castello::OutlineView</name>
    <message>
        <source>Outline of the castle</source>
        <translation>Struttura del castello</translation>
    </message>
</context>
<context>
    <name>castello::PalettePanel</name>
    <message>
        <source>Palette</source>
        <translation>Tavolozza</translation>
    </message>
    <message>
        <source>Nothing matches. Any chart can be added as “Other Helm chart”.</source>
        <translation>Nessun risultato. Puoi aggiungere qualsiasi chart con «Altro chart Helm».</translation>
    </message>
    <message>
        <source>Find an item or chart</source>
        <translation>Cerca elementi o chart</translation>
    </message>
    <message>
        <source>The castle file has errors; fix them first.</source>
        <translation>Il file del castello contiene errori; correggili prima.</translation>
    </message>
</context>
<context>
    <name>castello::PaletteTile</name>
    <message>
        <source>%1
%2</source>
        <comment>what it is, and why it cannot be added</comment>
        <translation>%1
%2</translation>
    </message>
    <message>
        <source>%1
Click to add it, or drag it onto the canvas.</source>
        <translation>%1
Fai clic per aggiungerlo, o trascinalo sul canvas.</translation>
    </message>
</context>
<context>
    <name>castello::PanelCommands</name>
    <message>
        <source>&amp;Next panel</source>
        <translation>Pannello &amp;successivo</translation>
    </message>
    <message>
        <source>&amp;Previous panel</source>
        <translation>Pannello &amp;precedente</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <comment>a panel</comment>
        <translation>Vai a %1</translation>
    </message>
    <message>
        <source>Design</source>
        <translation>Progetto</translation>
    </message>
    <message>
        <source>Shows the canvas with the palette and the inspector</source>
        <translation>Mostra il canvas con la tavolozza e l’ispettore</translation>
    </message>
    <message>
        <source>Code</source>
        <translation>Codice</translation>
    </message>
    <message>
        <source>Shows the castle file and the generated files</source>
        <translation>Mostra il file del castello e i file generati</translation>
    </message>
    <message>
        <source>Operate</source>
        <translation>Gestione</translation>
    </message>
    <message>
        <source>Shows health, logs, usage and backups of the running cluster</source>
        <translation>Mostra stato, log, utilizzo e backup del cluster in esecuzione</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Attività</translation>
    </message>
    <message>
        <source>Opens or closes Problems, Plan, Run and History</source>
        <translation>Apre o chiude Problemi, Piano, Esecuzione e Cronologia</translation>
    </message>
    <message>
        <source>Shows or hides the panel %1</source>
        <translation>Mostra o nasconde il pannello %1</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the next panel</source>
        <translation>Sposta il focus della tastiera al pannello successivo</translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the previous panel</source>
        <translation>Sposta il focus della tastiera al pannello precedente</translation>
    </message>
    <message>
        <source>Shows the panel %1 and moves the keyboard focus to it</source>
        <translation>Mostra il pannello %1 e vi sposta il focus della tastiera</translation>
    </message>
</context>
<context>
    <name>castello::PassphrasePrompt</name>
    <message>
        <source>no passphrase was entered</source>
        <translation>non è stata inserita alcuna passphrase</translation>
    </message>
</context>
<context>
    <name>castello::Pki</name>
    <message>
        <source>this is not an unencrypted private key in PEM form; give the key as Talos or openssl writes it</source>
        <translation>questa non è una chiave privata non cifrata in formato PEM; indica la chiave come la scrivono Talos o openssl</translation>
    </message>
    <message>
        <source>this is not a certificate in PEM form</source>
        <translation>questo non è un certificato in formato PEM</translation>
    </message>
    <message>
        <source>the private key does not belong to the certificate</source>
        <translation>la chiave privata non appartiene al certificato</translation>
    </message>
    <message>
        <source>reading the certificate authority (CA)</source>
        <translation>lettura dell&apos;autorità di certificazione (CA)</translation>
    </message>
</context>
<context>
    <name>castello::Plan</name>
    <message>
        <source>the plan is damaged; create a new plan</source>
        <translation>il piano è danneggiato; crea un nuovo piano</translation>
    </message>
    <message>
        <source>this is not a plan that Castello can read; create a new plan</source>
        <translation>questo non è un piano leggibile da Castello; crea un nuovo piano</translation>
    </message>
</context>
<context>
    <name>castello::PlanModel</name>
    <message>
        <source>Action</source>
        <translation>Azione</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Dettagli</translation>
    </message>
    <message>
        <source>Resource</source>
        <comment>column of the plan</comment>
        <translation>Risorsa</translation>
    </message>
</context>
<context>
    <name>castello::PlanPanel</name>
    <message>
        <source>This plan is out of date</source>
        <translation>Questo piano non è aggiornato</translation>
    </message>
    <message>
        <source>The castle or the cluster has changed since this plan was made. The plan is shown, but cannot be run.</source>
        <translation>Nel frattempo il castello o il cluster è cambiato. Il piano viene mostrato, ma non si può eseguire.</translation>
    </message>
    <message>
        <source>&amp;Plan again</source>
        <translation>&amp;Pianifica di nuovo</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Piano</translation>
    </message>
    <message>
        <source>Nothing to destroy</source>
        <translation>Nulla da distruggere</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>circa %1</translation>
    </message>
    <message>
        <source>&amp;Destroy…</source>
        <translation>&amp;Distruggi…</translation>
    </message>
    <message>
        <source>&amp;Deploy…</source>
        <translation>&amp;Deploy…</translation>
    </message>
    <message>
        <source>Planning…</source>
        <translation>Pianificazione in corso…</translation>
    </message>
    <message>
        <source>Comparing the current state with the castle. Nothing is changed.</source>
        <translation>Confronto dello stato attuale con il castello. Non viene modificato nulla.</translation>
    </message>
    <message>
        <source>&amp;Try again</source>
        <translation>&amp;Riprova</translation>
    </message>
    <message>
        <source>Not planned yet</source>
        <translation>Non ancora pianificato</translation>
    </message>
    <message>
        <source>A plan says what a deploy would create, change and destroy, and how long it takes. Planning changes nothing.</source>
        <translation>Un piano dice che cosa un deploy creerebbe, modificherebbe e distruggerebbe, e quanto tempo richiede. La pianificazione non modifica nulla.</translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation>&amp;Pianifica</translation>
    </message>
    <message>
        <source>Runs this plan after you confirm</source>
        <translation>Esegue questo piano dopo la tua conferma</translation>
    </message>
    <message>
        <source>Planning failed</source>
        <translation>Pianificazione non riuscita</translation>
    </message>
    <message>
        <source>Stopping the operation…</source>
        <translation>Interruzione dell&apos;operazione…</translation>
    </message>
</context>
<context>
    <name>castello::PlanRows</name>
    <message>
        <source>host</source>
        <translation>host</translation>
    </message>
    <message>
        <source>address</source>
        <translation>indirizzo</translation>
    </message>
    <message>
        <source>MAC address</source>
        <translation>indirizzo MAC</translation>
    </message>
    <message>
        <source>name</source>
        <translation>nome</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>pronta</translation>
    </message>
    <message>
        <source>on</source>
        <translation>accesa</translation>
    </message>
    <message>
        <source>off</source>
        <translation>spenta</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sì</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>template</source>
        <translation>template</translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation>in cordon</translation>
    </message>
    <message>
        <source>machine config</source>
        <translation>machine config</translation>
    </message>
    <message>
        <source>old</source>
        <translation>vecchia</translation>
    </message>
    <message>
        <source>new</source>
        <translation>nuova</translation>
    </message>
    <message>
        <source>power state</source>
        <translation>alimentazione</translation>
    </message>
    <message>
        <source>changed Talos settings</source>
        <translation>impostazioni di Talos cambiate</translation>
    </message>
</context>
<context>
    <name>castello::PlanRunner</name>
    <message numerus="yes">
        <source>timed out after %n minute(s). Check the cluster&apos;s health, then run again to resume</source>
        <translation>
            <numerusform>timeout dopo %n minuto. Controlla lo stato del cluster, poi ripeti l&apos;operazione per riprendere</numerusform>
            <numerusform>timeout dopo %n minuti. Controlla lo stato del cluster, poi ripeti l&apos;operazione per riprendere</numerusform>
        </translation>
    </message>
    <message>
        <source>components that started during the wait: %1</source>
        <translation>componenti avviati durante l’attesa: %1</translation>
    </message>
</context>
<context>
    <name>castello::Planner</name>
    <message>
        <source>No changes: everything is up to date.</source>
        <translation>Nessuna modifica: è tutto aggiornato.</translation>
    </message>
    <message>
        <source>%1 to create, %2 to change, %3 to destroy</source>
        <translation>%1 da creare, %2 da modificare, %3 da distruggere</translation>
    </message>
    <message>
        <source>the cluster is destroyed</source>
        <translation>il cluster viene distrutto</translation>
    </message>
    <message>
        <source>VM %1 on %2 may belong to this castle, but could not be read, so it is not destroyed; check that its host responds, then destroy again</source>
        <translation>La VM %1 su %2 potrebbe appartenere a questo castello, ma non è leggibile, quindi non viene distrutta; verifica che il suo host risponda, poi ripeti la distruzione</translation>
    </message>
    <message>
        <source>an etcd member cannot change its address</source>
        <translation>un membro di etcd non può cambiare indirizzo</translation>
    </message>
    <message>
        <source>every VMID from %1 to %2 is in use, so none is left for %3; extend “vmids” of group “%4”</source>
        <translation>tutti i VMID da %1 a %2 sono in uso, quindi non ne resta nessuno per %3; amplia “vmids” del gruppo “%4”</translation>
    </message>
    <message>
        <source>the machine is restarted</source>
        <translation>la macchina viene riavviata</translation>
    </message>
</context>
<context>
    <name>castello::PortDialog</name>
    <message>
        <source>Cost: %1</source>
        <translation>Costo: %1</translation>
    </message>
    <message>
        <source>Castle %1 on provider %2: cloud portability report</source>
        <translation>Castello %1 sul provider %2: rapporto di portabilità sul cloud</translation>
    </message>
    <message>
        <source>Cloud portability report</source>
        <translation>Rapporto di portabilità sul cloud</translation>
    </message>
    <message>
        <source>C&amp;ontinue the deploy</source>
        <translation>C&amp;ontinua il deploy</translation>
    </message>
</context>
<context>
    <name>castello::Preflight</name>
    <message>
        <source>the host %1</source>
        <translation>l’host %1</translation>
    </message>
</context>
<context>
    <name>castello::PreviewPanel</name>
    <message>
        <source>Open &amp;Problems</source>
        <translation>Apri &amp;Problemi</translation>
    </message>
    <message>
        <source>Some files are missing: %1</source>
        <translation>Mancano alcuni file: %1</translation>
    </message>
    <message>
        <source>The castle has errors; these files are not complete.</source>
        <translation>Il castello contiene errori; questi file non sono completi.</translation>
    </message>
    <message>
        <source>Show the real secrets of this file?</source>
        <translation>Mostrare i segreti reali di questo file?</translation>
    </message>
    <message>
        <source>Copy real secrets to the clipboard?</source>
        <translation>Copiare i segreti reali negli appunti?</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>Salva con nome</translation>
    </message>
    <message>
        <source>The castle file cannot be parsed; these files come from its last readable version.</source>
        <translation>Il file del castello non è leggibile; questi file derivano dalla sua ultima versione leggibile.</translation>
    </message>
    <message>
        <source>Anyone who sees this screen, or a recording of it, can take control of the cluster. The secrets are hidden again when you open another file, change the castle or leave this panel.</source>
        <translation>Chiunque veda questo schermo, o una sua registrazione, può prendere il controllo del cluster. I segreti vengono nascosti di nuovo quando apri un altro file, modifichi il castello o lasci questo pannello.</translation>
    </message>
    <message>
        <source>Decrypting the secrets…</source>
        <translation>Decifratura dei segreti…</translation>
    </message>
    <message>
        <source>The secrets cannot be decrypted while the castle has errors or its key store is unavailable.</source>
        <translation>I segreti non si possono decifrare finché il castello contiene errori o il suo archivio delle chiavi non è disponibile.</translation>
    </message>
    <message>
        <source>Anyone who has these keys can take control of the cluster, and nothing protects them outside this window. The encrypted files that the generate command writes are safe to store.</source>
        <translation>Chiunque abbia queste chiavi può prendere il controllo del cluster, e fuori da questa finestra nulla le protegge. I file cifrati scritti dal comando “generate” si possono conservare senza rischi.</translation>
    </message>
    <message>
        <source>Save real secrets to a file in plaintext?</source>
        <translation>Salvare i segreti reali in un file, in chiaro?</translation>
    </message>
    <message>
        <source>These are the real secrets. They are hidden again when you leave this panel.</source>
        <translation>Questi sono i segreti reali. Vengono nascosti di nuovo quando si lascia il pannello.</translation>
    </message>
    <message>
        <source>The secrets cannot be shown: %1</source>
        <translation>Impossibile mostrare i segreti: %1</translation>
    </message>
    <message>
        <source>&amp;Reveal the secrets</source>
        <translation>&amp;Rivela i segreti</translation>
    </message>
    <message>
        <source>&amp;Go ahead with real secrets</source>
        <translation>&amp;Procedi con i segreti reali</translation>
    </message>
</context>
<context>
    <name>castello::ProblemsModel</name>
    <message>
        <source>Error: %1</source>
        <translation>Errore: %1</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>Avviso: %1</translation>
    </message>
    <message>
        <source>Hint: %1</source>
        <translation>Suggerimento: %1</translation>
    </message>
    <message>
        <source>castle</source>
        <comment>what a problem is about</comment>
        <translation>castello</translation>
    </message>
    <message>
        <source>Fix</source>
        <comment>button: settle this problem</comment>
        <translation>Correggi</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problema</translation>
    </message>
    <message>
        <source>Item</source>
        <comment>what a problem is about</comment>
        <translation>Elemento</translation>
    </message>
    <message>
        <source>Line</source>
        <comment>of the text</comment>
        <translation>Riga</translation>
    </message>
</context>
<context>
    <name>castello::ProblemsPanel</name>
    <message>
        <source>Show errors: they block a deploy</source>
        <translation>Mostra gli errori: impediscono il deploy</translation>
    </message>
    <message>
        <source>Show warnings and hints</source>
        <translation>Mostra avvisi e suggerimenti</translation>
    </message>
    <message>
        <source>Fix &amp;all</source>
        <translation>Correggi &amp;tutto il possibile</translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n errore</numerusform>
            <numerusform>%n errori</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n avviso</numerusform>
            <numerusform>%n avvisi</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Show item</source>
        <translation>&amp;Mostra elemento</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Copia</translation>
    </message>
    <message>
        <source>No problems: this castle can be planned and deployed.</source>
        <translation>Nessun problema: per questo castello si possono eseguire piano e deploy.</translation>
    </message>
    <message>
        <source>Applies all quick fixes, as one step that can be undone</source>
        <translation>Applica tutte le correzioni rapide, in un solo passo annullabile</translation>
    </message>
    <message>
        <source>Select a problem to see its explanation and how to fix it.</source>
        <translation>Seleziona un problema per leggerne la spiegazione e come risolverlo.</translation>
    </message>
</context>
<context>
    <name>castello::ProblemsView</name>
    <message>
        <source>Problems</source>
        <translation>Problemi</translation>
    </message>
</context>
<context>
    <name>castello::ProcessSecurity</name>
    <message>
        <source>crash dumps could not be disabled, so secrets could be written to one; run Castello outside the sandbox that prevents disabling them</source>
        <translation>impossibile disattivare i crash dump, che potrebbero quindi contenere segreti; esegui Castello fuori dalla sandbox che ne impedisce la disattivazione</translation>
    </message>
</context>
<context>
    <name>castello::ProviderDialog</name>
    <message>
        <source>Sto&amp;p</source>
        <translation>Fer&amp;ma</translation>
    </message>
    <message>
        <source>Connect to Proxmox VE</source>
        <translation>Connetti a Proxmox VE</translation>
    </message>
    <message>
        <source>Import hosts to the can&amp;vas</source>
        <translation>Im&amp;porta gli host nel canvas</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Annulla</translation>
    </message>
    <message>
        <source>Checking the server&apos;s certificate…</source>
        <translation>Lettura del certificato del server…</translation>
    </message>
    <message>
        <source>Querying the server…</source>
        <translation>Interrogazione del server…</translation>
    </message>
    <message>
        <source>Saving the credentials…</source>
        <translation>Salvataggio delle credenziali…</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Annulla</translation>
    </message>
    <message>
        <source>The name of this provider in the castle file. With the name “home”, host pve is written as home/pve</source>
        <translation>Il nome di questo provider nel file del castello. Con il nome “home”, l&apos;host pve si scrive home/pve</translation>
    </message>
    <message>
        <source>This is not a valid address; use a form such as 192.168.1.10 or https://pve.lan:8006</source>
        <translation>Questo indirizzo non è valido; usa una forma come 192.168.1.10 o https://pve.lan:8006</translation>
    </message>
    <message>
        <source>Send the credentials “%1” to %2, too?</source>
        <translation>Inviare le credenziali “%1” anche a %2?</translation>
    </message>
    <message>
        <source>&amp;Send credentials</source>
        <translation>&amp;Invia le credenziali</translation>
    </message>
    <message>
        <source>Provider &amp;name in the castle</source>
        <translation>&amp;Nome del provider nel castello</translation>
    </message>
    <message>
        <source>Progress of the connection to Proxmox VE</source>
        <translation>Avanzamento della connessione a Proxmox VE</translation>
    </message>
</context>
<context>
    <name>castello::Proxmox</name>
    <message>
        <source>This server runs Proxmox VE %1, which does not support privileges on bridges, has a different API behaviour and no longer gets security updates. Upgrade it to 8.0 or later.</source>
        <translation>Questo server usa Proxmox VE %1, che non supporta i privilegi sui bridge, ha un&apos;API che si comporta diversamente e non riceve più aggiornamenti di sicurezza. Aggiornalo alla 8.0 o successiva.</translation>
    </message>
    <message>
        <source>The server returned a task ID that is not a valid Proxmox task ID (UPID).</source>
        <translation>Il server ha restituito un ID di task che non è un ID valido di Proxmox (UPID).</translation>
    </message>
</context>
<context>
    <name>castello::Recovery</name>
    <message>
        <source>%1 cannot be written, so the recovery was not started; free up disk space, or make the folder writable</source>
        <translation>impossibile scrivere %1, quindi il ripristino non è stato avviato; libera spazio sul disco o rendi scrivibile la cartella</translation>
    </message>
</context>
<context>
    <name>castello::RecoveryDialog</name>
    <message>
        <source>Recover unsaved work</source>
        <translation>Recupera il lavoro non salvato</translation>
    </message>
    <message>
        <source>Castello quit before a new castle was saved. This is its state at %1.</source>
        <translation>Castello si è chiuso prima che un nuovo castello fosse salvato. Questo è il suo ultimo stato noto (%1).</translation>
    </message>
    <message>
        <source>Castello quit before the changes to “%1” were saved. These are the changes up to %2.</source>
        <translation>Castello si è chiuso prima che le modifiche a “%1” fossero salvate. Queste sono le ultime modifiche note (%2).</translation>
    </message>
    <message>
        <source>Decide &amp;later</source>
        <translation>Decidi &amp;più tardi</translation>
    </message>
    <message>
        <source>&amp;Recover unsaved work</source>
        <translation>&amp;Recupera il lavoro non salvato</translation>
    </message>
    <message>
        <source>&amp;Discard unsaved work</source>
        <translation>&amp;Scarta il lavoro non salvato</translation>
    </message>
</context>
<context>
    <name>castello::ReviewSheet</name>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minuto</numerusform>
            <numerusform>%n minuti</numerusform>
        </translation>
    </message>
    <message>
        <source>About %1 in the lab, where machines and Git are simulated. Roughly %2 on real hardware (estimate).</source>
        <translation>Circa %1 nel laboratorio, dove macchine e Git sono simulati. Circa %2 su hardware reale (stima).</translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation>&amp;Deploy</translation>
    </message>
    <message>
        <source>Destroy %1?</source>
        <translation>Distruggere %1?</translation>
    </message>
    <message>
        <source>Deploy %1?</source>
        <translation>Eseguire il deploy di %1?</translation>
    </message>
    <message>
        <source>&amp;Destroy</source>
        <translation>&amp;Distruggi</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy and reboot %n node(s)</source>
        <translation>
            <numerusform>Esegui il &amp;deploy e riavvia %n nodo</numerusform>
            <numerusform>Esegui il &amp;deploy e riavvia %n nodi</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>Ann&amp;ulla</translation>
    </message>
    <message>
        <source>The castle file, its secrets, Git and the backups stay.</source>
        <translation>Il file del castello, i suoi segreti, Git e i backup restano.</translation>
    </message>
    <message>
        <source>You can pause between steps, or cancel and resume later.</source>
        <translation>Puoi sospendere tra un passo e l&apos;altro, o annullare e riprendere più tardi.</translation>
    </message>
    <message>
        <source>&amp;Accept the loss of this data</source>
        <translation>&amp;Accetto la perdita di questi dati</translation>
    </message>
    <message>
        <source>Destroy &amp;without a last backup</source>
        <translation>Distruggi sen&amp;za un ultimo backup</translation>
    </message>
    <message>
        <source>Name of the castle</source>
        <translation>Nome del castello</translation>
    </message>
    <message>
        <source>Type the castle&apos;s &amp;name, %1, to confirm:</source>
        <translation>Per confermare, digita il &amp;nome del castello, %1:</translation>
    </message>
    <message>
        <source>Accept the loss of data above first</source>
        <translation>Prima accetta la perdita dei dati qui sopra</translation>
    </message>
    <message>
        <source>First type the castle&apos;s name, %1, above</source>
        <translation>Digita prima il nome del castello, %1, qui sopra</translation>
    </message>
    <message>
        <source>This plan runs on %1. Takes roughly %2 (estimate).</source>
        <translation>Questo piano viene eseguito su %1. Richiede circa %2 (stima).</translation>
    </message>
    <message>
        <source>&amp;Move the cluster</source>
        <translation>&amp;Sposta il cluster</translation>
    </message>
    <message>
        <source>Move cluster %1 to provider %2?</source>
        <translation>Spostare il cluster %1 sul provider %2?</translation>
    </message>
    <message>
        <source>First, the new cluster %1 is deployed</source>
        <translation>Prima viene creato il nuovo cluster %1</translation>
    </message>
    <message>
        <source>Then the old cluster %1 is destroyed</source>
        <translation>Poi viene distrutto il vecchio cluster %1</translation>
    </message>
</context>
<context>
    <name>castello::RootCauseView</name>
    <message>
        <source>Since %1</source>
        <translation>Inizio: %1</translation>
    </message>
    <message>
        <source>First seen %1</source>
        <translation>Rilevato: %1</translation>
    </message>
    <message>
        <source>Cause</source>
        <translation>Causa</translation>
    </message>
    <message>
        <source>Impact</source>
        <translation>Impatto</translation>
    </message>
    <message>
        <source>Remedy</source>
        <translation>Rimedio</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Dettagli</translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <translation>%1 su %2 OK</translation>
    </message>
    <message>
        <source>Reschedule the pods of %1…</source>
        <translation>Ripianifica i pod di %1…</translation>
    </message>
    <message>
        <source>Providers</source>
        <translation>Provider</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Macchine</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Dischi</translation>
    </message>
    <message>
        <source>Kubernetes API</source>
        <translation>API di Kubernetes</translation>
    </message>
    <message>
        <source>Talos services</source>
        <translation>Servizi Talos</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Storage</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Workload</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Certificati</translation>
    </message>
    <message>
        <source>This action is not available now</source>
        <translation>Questa azione ora non è disponibile</translation>
    </message>
    <message numerus="yes">
        <source>The “All items” view lists %n more.</source>
        <translation>
            <numerusform>La vista “Tutte le voci” ne elenca %n altra.</numerusform>
            <numerusform>La vista “Tutte le voci” ne elenca altre %n.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>affects %n other item(s)</source>
        <translation>
            <numerusform>coinvolge %n altro elemento</numerusform>
            <numerusform>coinvolge altri %n elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>Affected</source>
        <translation>Coinvolti</translation>
    </message>
</context>
<context>
    <name>castello::RuleCatalogue</name>
    <message>
        <source>no control plane machine</source>
        <translation>nessuna macchina control plane</translation>
    </message>
    <message>
        <source>a control plane with one core</source>
        <translation>un control plane con un solo core</translation>
    </message>
    <message>
        <source>a processor type on which Talos does not run</source>
        <translation>un tipo di CPU su cui Talos non funziona</translation>
    </message>
    <message>
        <source>a data disk below 1 GiB</source>
        <translation>un disco dati sotto 1 GiB</translation>
    </message>
    <message>
        <source>a DHCP range that is not inside its network</source>
        <translation>un intervallo DHCP fuori dalla sua rete</translation>
    </message>
    <message>
        <source>a gateway that no machine of the network can reach</source>
        <translation>un gateway che nessuna macchina della rete può raggiungere</translation>
    </message>
    <message>
        <source>flannel without kube-proxy</source>
        <translation>flannel senza kube-proxy</translation>
    </message>
    <message>
        <source>Longhorn without a data disk</source>
        <translation>Longhorn senza un disco dati</translation>
    </message>
    <message>
        <source>less memory than Talos needs</source>
        <translation>meno memoria di quanta ne serve a Talos</translation>
    </message>
    <message>
        <source>a system disk below 10 GiB</source>
        <translation>un disco di sistema sotto 10 GiB</translation>
    </message>
    <message>
        <source>groups of one provider that share VMIDs</source>
        <translation>gruppi di un provider che condividono VMID</translation>
    </message>
    <message>
        <source>pods with IPv6 addresses on machines without them</source>
        <translation>pod con indirizzi IPv6 su macchine che non ne hanno</translation>
    </message>
    <message>
        <source>Gateway API without a Gateway, or without a certificate for it</source>
        <translation>Gateway API senza un Gateway, o senza un certificato per esso</translation>
    </message>
    <message>
        <source>backups without Longhorn or Flux</source>
        <translation>backup senza Longhorn o Flux</translation>
    </message>
    <message>
        <source>an invalid region or zone</source>
        <translation>una regione o una zona non valida</translation>
    </message>
    <message>
        <source>an environment variable that is invalid, set twice, or a secret in plaintext</source>
        <translation>una variabile d’ambiente non valida, impostata due volte, o con un segreto in chiaro</translation>
    </message>
    <message>
        <source>a health check path that is not a URL path</source>
        <translation>un percorso di health check che non è un percorso URL</translation>
    </message>
    <message>
        <source>an invalid CPU request, or a memory limit below the request</source>
        <translation>una richiesta di CPU non valida, o un limite di memoria inferiore alla richiesta</translation>
    </message>
    <message>
        <source>a volume that cannot be created, mounted or shared</source>
        <translation>un volume che non si può creare, montare o condividere</translation>
    </message>
    <message>
        <source>kernel arguments that cannot be applied</source>
        <translation>argomenti del kernel che non si possono applicare</translation>
    </message>
    <message>
        <source>a value in typographic quotes</source>
        <translation>un valore tra virgolette tipografiche</translation>
    </message>
    <message>
        <source>a webAccess list that blocks HTTP-01 challenges</source>
        <translation>un elenco webAccess che blocca le challenge HTTP-01</translation>
    </message>
    <message>
        <source>a host name that Let’s Encrypt refuses</source>
        <translation>un nome host che Let’s Encrypt rifiuta</translation>
    </message>
    <message>
        <source>a machine without a suitable instance type</source>
        <translation>una macchina senza un tipo di istanza adatto</translation>
    </message>
    <message>
        <source>a network or address that is not valid in a VPC</source>
        <translation>una rete o un indirizzo non valido in una VPC</translation>
    </message>
    <message>
        <source>a network in use that has no bridge on a provider</source>
        <translation>una rete in uso che non ha un bridge su un provider</translation>
    </message>
    <message>
        <source>linkedClone set without a template</source>
        <translation>linkedClone impostato senza un template</translation>
    </message>
    <message>
        <source>a value that is not a certificate</source>
        <translation>un valore che non è un certificato</translation>
    </message>
    <message>
        <source>a value that is not a SHA-256 fingerprint</source>
        <translation>un valore che non è un’impronta SHA-256</translation>
    </message>
    <message>
        <source>a pool, storage, bridge or host name that is not valid in Proxmox</source>
        <translation>un nome di pool, storage, bridge o host non valido in Proxmox</translation>
    </message>
    <message>
        <source>a value that is not a valid template name or VMID</source>
        <translation>un valore che non è un nome o un VMID di template valido</translation>
    </message>
    <message>
        <source>a template specified by VMID, with machines on other hosts</source>
        <translation>un template indicato per VMID, con macchine su altri host</translation>
    </message>
    <message>
        <source>VMIDs outside the range that Proxmox allows</source>
        <translation>VMID fuori dall’intervallo consentito da Proxmox</translation>
    </message>
    <message>
        <source>an address that is used twice: by groups, the VIP, the pool, the gateway or the DHCP range</source>
        <translation>un indirizzo usato due volte: da gruppi, VIP, pool, gateway o intervallo DHCP</translation>
    </message>
    <message>
        <source>a group that is not connected to a network</source>
        <translation>un gruppo non collegato a nessuna rete</translation>
    </message>
    <message>
        <source>an address range that is too small for the group&apos;s machines</source>
        <translation>un intervallo di indirizzi troppo piccolo per le macchine del gruppo</translation>
    </message>
    <message>
        <source>an invalid age recipient (public key)</source>
        <translation>un destinatario age (chiave pubblica) non valido</translation>
    </message>
    <message>
        <source>an invalid backup target, endpoint, schedule or key store entry</source>
        <translation>una destinazione, un endpoint, una pianificazione o una voce dell’archivio delle chiavi non validi per i backup</translation>
    </message>
    <message>
        <source>a document that is not a castle, or has an unsupported apiVersion</source>
        <translation>un documento che non è un castello, o ha un apiVersion non supportato</translation>
    </message>
    <message>
        <source>an application host name that is invalid or cannot be routed</source>
        <translation>un nome host di un’applicazione non valido o non instradabile</translation>
    </message>
    <message>
        <source>an image reference that is invalid or has no version tag</source>
        <translation>un riferimento a un’immagine non valido o senza tag di versione</translation>
    </message>
    <message>
        <source>an application name that cannot be used as its namespace</source>
        <translation>un nome di applicazione non utilizzabile come namespace</translation>
    </message>
    <message>
        <source>a DNS challenge without an API token</source>
        <translation>una challenge DNS senza un token API</translation>
    </message>
    <message>
        <source>a chart name or namespace that is invalid or already in use</source>
        <translation>un nome o un namespace di un chart non valido o già in uso</translation>
    </message>
    <message>
        <source>a chart with a missing or circular dependency</source>
        <translation>un chart con una dipendenza mancante o circolare</translation>
    </message>
    <message>
        <source>an invalid chart repository or chart name</source>
        <translation>un repository o un nome di chart non valido</translation>
    </message>
    <message>
        <source>an even number of control planes, which adds no fault tolerance</source>
        <translation>un numero pari di control plane, che non aumenta la tolleranza ai guasti</translation>
    </message>
    <message>
        <source>control planes that are all on the same host</source>
        <translation>control plane tutti sullo stesso host</translation>
    </message>
    <message>
        <source>a key store entry that is reserved for backups or alerts, but used for another purpose</source>
        <translation>una voce dell’archivio delle chiavi riservata a backup o avvisi, ma usata per un altro scopo</translation>
    </message>
    <message>
        <source>a data disk name that Talos rejects</source>
        <translation>un nome di disco dati che Talos rifiuta</translation>
    </message>
    <message>
        <source>disk encryption without a usable key source</source>
        <translation>cifratura dei dischi senza un&apos;origine delle chiavi utilizzabile</translation>
    </message>
    <message>
        <source>a Kubernetes API without an endpoint</source>
        <translation>un’API di Kubernetes senza endpoint</translation>
    </message>
    <message>
        <source>a virtual IP (VIP) outside the networks of the control planes</source>
        <translation>un IP virtuale (VIP) fuori dalle reti dei control plane</translation>
    </message>
    <message>
        <source>applications without Flux to deploy them</source>
        <translation>applicazioni senza Flux che le distribuisca</translation>
    </message>
    <message>
        <source>a Git remote without ssh:// or https://</source>
        <translation>un remote Git senza ssh:// o https://</translation>
    </message>
    <message>
        <source>two machines with the same hostname</source>
        <translation>due macchine con lo stesso hostname</translation>
    </message>
    <message>
        <source>an ingress controller without a load balancer pool</source>
        <translation>un ingress controller senza un pool del load balancer</translation>
    </message>
    <message>
        <source>an IPv6 subnet that is invalid or too small for the network&apos;s machines</source>
        <translation>una subnet IPv6 non valida o troppo piccola per le macchine della rete</translation>
    </message>
    <message>
        <source>a Kubernetes version that this Talos version does not support</source>
        <translation>una versione di Kubernetes non supportata da questa versione di Talos</translation>
    </message>
    <message>
        <source>an invalid Kubernetes label</source>
        <translation>una label Kubernetes non valida</translation>
    </message>
    <message>
        <source>a registry mirror that is not a valid URL</source>
        <translation>un mirror di registry che non è un URL valido</translation>
    </message>
    <message>
        <source>too little storage for metrics</source>
        <translation>storage insufficiente per le metriche</translation>
    </message>
    <message>
        <source>a name that is not a valid DNS name</source>
        <translation>un nome che non è un nome DNS valido</translation>
    </message>
    <message>
        <source>addresses on a network that is not defined</source>
        <translation>indirizzi su una rete non definita</translation>
    </message>
    <message>
        <source>a number outside its allowed range</source>
        <translation>un numero fuori dall&apos;intervallo consentito</translation>
    </message>
    <message>
        <source>a patch for control planes that is applied to workers</source>
        <translation>una patch per i control plane applicata ai worker</translation>
    </message>
    <message>
        <source>an IPv6 pod subnet larger than a /48</source>
        <translation>una subnet IPv6 dei pod più grande di una /48</translation>
    </message>
    <message>
        <source>a pod subnet that is too small for the number of machines</source>
        <translation>una subnet dei pod troppo piccola per il numero di macchine</translation>
    </message>
    <message>
        <source>a load balancer pool outside the castle&apos;s networks</source>
        <translation>un pool del load balancer fuori dalle reti del castello</translation>
    </message>
    <message>
        <source>a cluster with machines both in a cloud and on another provider</source>
        <translation>un cluster con macchine sia in un cloud sia su un altro provider</translation>
    </message>
    <message>
        <source>a host whose provider is not defined</source>
        <translation>un host il cui provider non è definito</translation>
    </message>
    <message>
        <source>a service subnet that is too large or too small</source>
        <translation>una subnet dei servizi troppo grande o troppo piccola</translation>
    </message>
    <message>
        <source>networks, pod subnets or service subnets that overlap</source>
        <translation>reti, subnet dei pod o subnet dei servizi che si sovrappongono</translation>
    </message>
    <message>
        <source>an invalid taint</source>
        <translation>un taint non valido</translation>
    </message>
    <message>
        <source>a Talos version whose supported Kubernetes versions are unknown</source>
        <translation>una versione di Talos di cui non sono note le versioni di Kubernetes supportate</translation>
    </message>
    <message>
        <source>a value of the wrong type, such as a list instead of a string</source>
        <translation>un valore del tipo sbagliato, come una lista al posto di una stringa</translation>
    </message>
    <message>
        <source>invalid YAML</source>
        <translation>YAML non valido</translation>
    </message>
    <message>
        <source>an AWS region that this version of Castello does not know</source>
        <translation>una regione AWS che questa versione di Castello non conosce</translation>
    </message>
    <message>
        <source>a PCI or USB device that is not a resource mapping, or too many devices on a VM</source>
        <translation>un dispositivo PCI o USB che non è una mappatura di risorse, o troppi dispositivi su una VM</translation>
    </message>
    <message>
        <source>a Proxmox server address that does not start with https://</source>
        <translation>un indirizzo del server Proxmox che non inizia con https://</translation>
    </message>
    <message>
        <source>Talos image settings that have no effect when machines are cloned from a template</source>
        <translation>impostazioni dell’immagine Talos che non hanno effetto quando le macchine sono clonate da un template</translation>
    </message>
    <message>
        <source>a machine group&apos;s address range that is not inside its network</source>
        <translation>l’intervallo di indirizzi di un gruppo di macchine fuori dalla sua rete</translation>
    </message>
    <message>
        <source>a webhook URL for Flux alerts that is not in a key store entry whose name starts with “alerts”</source>
        <translation>un URL del webhook per gli avvisi di Flux che non è in una voce dell’archivio delle chiavi il cui nome inizia con “alerts”</translation>
    </message>
    <message>
        <source>a backup target that is still the example address</source>
        <translation>una destinazione dei backup che è ancora l’indirizzo di esempio</translation>
    </message>
    <message>
        <source>an application&apos;s secret that names no valid key store entry, or that the cluster cannot decrypt because it has no SOPS key</source>
        <translation>un segreto di un’applicazione che non indica una voce valida dell’archivio delle chiavi, o che il cluster non può decifrare perché non ha una chiave SOPS</translation>
    </message>
    <message>
        <source>an application that is set to update from a Git branch, but whose image Flux cannot update</source>
        <translation>un’applicazione impostata per aggiornarsi da un branch Git, ma di cui Flux non può aggiornare l’immagine</translation>
    </message>
    <message>
        <source>a registry login whose key store entry has an invalid name, or that the cluster cannot decrypt because it has no SOPS key</source>
        <translation>credenziali del registry la cui voce nell’archivio delle chiavi ha un nome non valido, o che il cluster non può decifrare perché non ha una chiave SOPS</translation>
    </message>
    <message>
        <source>an application port that differs from the default port of its container image</source>
        <translation>una porta di un’applicazione diversa dalla porta predefinita della sua immagine container</translation>
    </message>
    <message>
        <source>a value that is not valid for its YAML key</source>
        <translation>un valore non valido per la sua chiave YAML</translation>
    </message>
    <message>
        <source>a Talos secrets file that is outside the castle&apos;s repository, directly or through a symbolic link</source>
        <translation>un file dei segreti di Talos che è fuori dal repository del castello, direttamente o tramite un link simbolico</translation>
    </message>
    <message>
        <source>an e-mail address for Let’s Encrypt that is missing or would be refused</source>
        <translation>un indirizzo e-mail per Let’s Encrypt che manca o verrebbe rifiutato</translation>
    </message>
    <message>
        <source>a host name with a Let&apos;s Encrypt staging certificate, which browsers reject</source>
        <translation>un nome host con un certificato di staging di Let&apos;s Encrypt, che i browser rifiutano</translation>
    </message>
    <message>
        <source>credentials for a Helm repository that Flux cannot use, because the cluster has no SOPS key</source>
        <translation>credenziali di un repository Helm che Flux non può usare, perché il cluster non ha una chiave SOPS</translation>
    </message>
    <message>
        <source>Helm values that look like secrets in plaintext</source>
        <translation>valori Helm che sembrano segreti in chiaro</translation>
    </message>
    <message>
        <source>cluster components that will not be installed, because the castle has no Flux</source>
        <translation>componenti del cluster che non verranno installati, perché il castello non ha Flux</translation>
    </message>
    <message>
        <source>a version of the Talos config format (versions.contract) that Castello does not support</source>
        <translation>una versione del formato di configurazione di Talos (versions.contract) non supportata da Castello</translation>
    </message>
    <message>
        <source>a data disk for Longhorn that has no file system</source>
        <translation>un disco dati per Longhorn senza file system</translation>
    </message>
    <message>
        <source>a Kubernetes API address that is not the address of the cluster&apos;s only control plane</source>
        <translation>un indirizzo dell’API Kubernetes che non è quello dell’unico control plane del cluster</translation>
    </message>
    <message>
        <source>a Kubernetes API endpoint that is not a valid host name</source>
        <translation>un endpoint dell’API Kubernetes che non è un nome host valido</translation>
    </message>
    <message>
        <source>a kernel module, service or Helm chart that needs a Talos extension that is missing</source>
        <translation>un modulo del kernel, un servizio o un chart Helm che richiede un’estensione di Talos mancante</translation>
    </message>
    <message>
        <source>a malformed name of a Talos extension</source>
        <translation>un nome di estensione di Talos non valido</translation>
    </message>
    <message>
        <source>a Talos extension that Castello does not know</source>
        <translation>un’estensione di Talos che Castello non conosce</translation>
    </message>
    <message>
        <source>a machine group whose networks have no gateway</source>
        <translation>un gruppo di macchine le cui reti non hanno un gateway</translation>
    </message>
    <message>
        <source>an invalid Git branch name</source>
        <translation>un nome di branch Git non valido</translation>
    </message>
    <message>
        <source>a Flux path for the cluster that is not inside the Git repository</source>
        <translation>un percorso Flux del cluster che non è dentro il repository Git</translation>
    </message>
    <message>
        <source>a Git remote that is still the example URL</source>
        <translation>un remote Git che è ancora l’URL di esempio</translation>
    </message>
    <message>
        <source>two machine groups with the same id</source>
        <translation>due gruppi di macchine con lo stesso id</translation>
    </message>
    <message>
        <source>a machine group that is not assigned to any host</source>
        <translation>un gruppo di macchine non assegnato ad alcun host</translation>
    </message>
    <message>
        <source>a node label that Kubernetes does not allow a worker to set on itself</source>
        <translation>una label di nodo che Kubernetes non consente a un worker di assegnarsi</translation>
    </message>
    <message>
        <source>a network that is selected for Longhorn, but cannot carry the traffic between pods</source>
        <translation>una rete scelta per Longhorn che non può trasportare il traffico tra i pod</translation>
    </message>
    <message>
        <source>more Longhorn replicas than machines with a data disk</source>
        <translation>più repliche di Longhorn che macchine con un disco dati</translation>
    </message>
    <message>
        <source>a required YAML key that is missing</source>
        <translation>una chiave YAML obbligatoria mancante</translation>
    </message>
    <message>
        <source>a castle that is set to offline, but still needs internet access</source>
        <translation>un castello impostato come offline che ha comunque bisogno di accedere a internet</translation>
    </message>
    <message>
        <source>settings for a machine that does not exist, such as worker-5 in a group of three</source>
        <translation>impostazioni per una macchina che non esiste, come worker-5 in un gruppo di tre</translation>
    </message>
    <message>
        <source>a Talos patch file that cannot be read</source>
        <translation>un file di patch di Talos che non si può leggere</translation>
    </message>
    <message>
        <source>a Talos patch that sets the installer image or kernel arguments, which has no effect</source>
        <translation>una patch di Talos che imposta l’immagine dell’installer o gli argomenti del kernel, senza effetto</translation>
    </message>
    <message>
        <source>a Talos patch that mounts /var/lib/longhorn, although Longhorn uses a data disk instead</source>
        <translation>una patch di Talos che monta /var/lib/longhorn, anche se Longhorn usa invece un disco dati</translation>
    </message>
    <message>
        <source>a Talos patch with a field that this version of the Talos config format replaces with a separate document</source>
        <translation>una patch di Talos con un campo che questa versione del formato di configurazione di Talos sostituisce con un documento separato</translation>
    </message>
    <message>
        <source>a Talos patch that refers to a key store entry whose name does not start with “patch-”</source>
        <translation>una patch di Talos che fa riferimento a una voce dell’archivio delle chiavi il cui nome non inizia con “patch-”</translation>
    </message>
    <message>
        <source>a Talos patch that seems to contain a secret in plaintext</source>
        <translation>una patch di Talos che sembra contenere un segreto in chiaro</translation>
    </message>
    <message>
        <source>an HTTP proxy that Flux&apos;s connections bypass</source>
        <translation>un proxy HTTP da cui le connessioni di Flux non passano</translation>
    </message>
    <message>
        <source>a malformed HTTP proxy URL or no-proxy entry</source>
        <translation>un URL del proxy HTTP o una voce no-proxy non validi</translation>
    </message>
    <message>
        <source>a value in the castle file that looks like a secret in plaintext</source>
        <translation>un valore nel file del castello che sembra un segreto in chiaro</translation>
    </message>
    <message>
        <source>an invalid URL, CA certificate or login for a mirror or another download server</source>
        <translation>un URL, un certificato CA o credenziali non validi per un mirror o un altro server di download</translation>
    </message>
    <message>
        <source>a Talos version that is older than the version of its config format (versions.contract)</source>
        <translation>una versione di Talos precedente a quella del suo formato di configurazione (versions.contract)</translation>
    </message>
    <message>
        <source>a castle that cannot be exported as an OpenTofu project</source>
        <translation>un castello che non si può esportare come progetto OpenTofu</translation>
    </message>
    <message>
        <source>an IP address for Traefik that is outside the load balancer pool</source>
        <translation>un indirizzo IP di Traefik fuori dal pool del load balancer</translation>
    </message>
    <message>
        <source>an unknown YAML key in the castle file</source>
        <translation>una chiave YAML sconosciuta nel file del castello</translation>
    </message>
    <message>
        <source>a version of Talos or a component that has a known bug</source>
        <translation>una versione di Talos o di un componente con un bug noto</translation>
    </message>
    <message>
        <source>a malformed version number</source>
        <translation>un numero di versione non valido</translation>
    </message>
    <message>
        <source>a component whose version is not set in the castle file</source>
        <translation>un componente la cui versione non è indicata nel file del castello</translation>
    </message>
    <message>
        <source>a version of Talos or a component that lacks a feature that the castle needs</source>
        <translation>una versione di Talos o di un componente priva di una funzionalità richiesta dal castello</translation>
    </message>
    <message>
        <source>a component version that requires a newer Kubernetes version</source>
        <translation>una versione di un componente che richiede una versione più recente di Kubernetes</translation>
    </message>
    <message>
        <source>a Talos config version (versions.contract) whose workload isolation must be turned off for Longhorn</source>
        <translation>una versione della configurazione di Talos (versions.contract) il cui isolamento dei workload va disattivato per Longhorn</translation>
    </message>
    <message>
        <source>a VMID range smaller than the group&apos;s number of machines</source>
        <translation>un intervallo di VMID più piccolo del numero di macchine del gruppo</translation>
    </message>
    <message>
        <source>machines on several networks that have a gateway, when none of these networks contains the cluster endpoint</source>
        <translation>macchine su più reti che hanno un gateway, quando nessuna di queste reti contiene l’endpoint del cluster</translation>
    </message>
    <message>
        <source>a castle that cannot run on AWS, because its Talos version is too old or it uses offline mode</source>
        <translation>un castello che non può funzionare su AWS, perché la versione di Talos è troppo vecchia o usa la modalità offline</translation>
    </message>
</context>
<context>
    <name>castello::RunCommands</name>
    <message>
        <source>&amp;Validate</source>
        <translation>&amp;Verifica</translation>
    </message>
    <message>
        <source>Shows all errors and warnings in the castle</source>
        <translation>Mostra tutti gli errori e gli avvisi del castello</translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation>&amp;Pianifica</translation>
    </message>
    <message>
        <source>Shows what a deploy would do, without doing it</source>
        <translation>Mostra che cosa farebbe un deploy, senza eseguirlo</translation>
    </message>
    <message>
        <source>De&amp;stroy…</source>
        <translation>Di&amp;struggi…</translation>
    </message>
    <message>
        <source>S&amp;top the run</source>
        <translation>&amp;Interrompi l&apos;esecuzione</translation>
    </message>
    <message>
        <source>&amp;Resume the unfinished run</source>
        <translation>&amp;Riprendi l&apos;esecuzione incompiuta</translation>
    </message>
    <message>
        <source>Refres&amp;h</source>
        <translation>A&amp;ggiorna</translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
        <translation>Attendi la fine dell&apos;esecuzione in corso, o interrompila</translation>
    </message>
    <message>
        <source>The text is not a valid castle: fix it first</source>
        <translation>Il testo non è un castello valido: prima correggilo</translation>
    </message>
    <message numerus="yes">
        <source>Correct %n problem(s) first</source>
        <translation>
            <numerusform>Correggi prima %n problema</numerusform>
            <numerusform>Correggi prima %n problemi</numerusform>
        </translation>
    </message>
    <message>
        <source>Nothing is running</source>
        <translation>Nulla è in esecuzione</translation>
    </message>
    <message>
        <source>A run is in progress</source>
        <translation>Un&apos;esecuzione è in corso</translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation>&amp;Interrompi e chiudi</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>A&amp;nnulla</translation>
    </message>
    <message>
        <source>Reset the la&amp;b…</source>
        <translation>Azzera il la&amp;b…</translation>
    </message>
    <message>
        <source>Reset the lab?</source>
        <translation>Azzerare il lab?</translation>
    </message>
    <message>
        <source>Pa&amp;use the run</source>
        <translation>Sospendi l&apos;esec&amp;uzione</translation>
    </message>
    <message>
        <source>Starts no new steps until you continue; running steps finish</source>
        <translation>Non avvia nuovi passi finché non prosegui; quelli in corso vengono completati</translation>
    </message>
    <message>
        <source>C&amp;ontinue the run</source>
        <translation>Pr&amp;osegui l&apos;esecuzione</translation>
    </message>
    <message>
        <source>Replace the earlier rehearsal?</source>
        <translation>Sostituire la prova precedente?</translation>
    </message>
    <message>
        <source>The castle has no cloud: add one from the palette</source>
        <translation>Il castello non ha un cloud: aggiungine uno dalla tavolozza</translation>
    </message>
    <message>
        <source>&amp;Deploy…</source>
        <translation>&amp;Deploy…</translation>
    </message>
    <message>
        <source>Choose the lab as the target first</source>
        <translation>Scegli prima il laboratorio come destinazione</translation>
    </message>
    <message>
        <source>Create the passphrase file</source>
        <translation>Crea il file protetto da passphrase</translation>
    </message>
    <message>
        <source>Unlock the passphrase file</source>
        <translation>Sblocca il file protetto da passphrase</translation>
    </message>
    <message>
        <source>Your secrets are stored in one encrypted file. Nobody can recover them without this passphrase.</source>
        <translation>I tuoi segreti sono salvati in un unico file cifrato. Senza questa passphrase nessuno può recuperarli.</translation>
    </message>
    <message>
        <source>Your secrets are stored in an encrypted file.</source>
        <translation>I tuoi segreti sono salvati in un file cifrato.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Repeat the passphrase</source>
        <translation>Ripeti la passphrase</translation>
    </message>
    <message>
        <source>Enter a passphrase.</source>
        <translation>Inserisci una passphrase.</translation>
    </message>
    <message>
        <source>The two passphrases differ.</source>
        <translation>Le due passphrase sono diverse.</translation>
    </message>
    <message>
        <source>Shows what changes when the castle is deployed to its cloud provider, and what it costs</source>
        <translation>Mostra che cosa cambia con il deploy del castello sul suo provider cloud, e quanto costa</translation>
    </message>
    <message>
        <source>Creates a plan, and deploys the castle after you confirm</source>
        <translation>Crea un piano ed esegue il deploy del castello dopo la tua conferma</translation>
    </message>
    <message>
        <source>Creates a plan, and destroys every machine of this castle after you confirm</source>
        <translation>Crea un piano e distrugge tutte le macchine di questo castello dopo la tua conferma</translation>
    </message>
    <message>
        <source>Stops the run within a second; you can resume it later</source>
        <translation>Interrompe l&apos;esecuzione entro un secondo; puoi riprenderla in seguito</translation>
    </message>
    <message>
        <source>Plans the remaining steps of an unfinished run, and runs them</source>
        <translation>Pianifica i passi rimanenti di un&apos;esecuzione incompiuta e li esegue</translation>
    </message>
    <message>
        <source>Queries the provider for the state of the machines</source>
        <translation>Richiede al provider lo stato delle macchine</translation>
    </message>
    <message>
        <source>Removes all rehearsals from the simulated lab, so that their addresses are free again</source>
        <translation>Rimuove tutte le prove dal lab simulato, così i loro indirizzi tornano liberi</translation>
    </message>
    <message>
        <source>This castle has no unfinished run</source>
        <translation>Questo castello non ha esecuzioni incompiute</translation>
    </message>
    <message>
        <source>The run is already stopping</source>
        <translation>L&apos;esecuzione è già in fase di arresto</translation>
    </message>
    <message>
        <source>The simulated lab is not running; a rehearsal starts it</source>
        <translation>Il lab simulato non è in esecuzione; si avvia con una prova</translation>
    </message>
    <message>
        <source>All simulated machines in the lab are deleted, including those of other castles. Castle files and real hardware are not touched.</source>
        <translation>Tutte le macchine simulate nel lab vengono eliminate, anche quelle di altri castelli. I file dei castelli e l&apos;hardware reale non vengono toccati.</translation>
    </message>
    <message>
        <source>%1 requires a second factor for %2. Enter the six digits from the authenticator app, or a recovery key. The code is not stored.</source>
        <translation>%1 richiede un secondo fattore per %2. Inserisci le sei cifre dell&apos;app di autenticazione o una chiave di recupero. Il codice non viene salvato.</translation>
    </message>
    <message>
        <source>If you stop the run, everything stays in its current state. Castello offers to resume the run at the next start.</source>
        <translation>Se interrompi l&apos;esecuzione, tutto resta nello stato attuale. Al prossimo avvio Castello proporrà di riprenderla.</translation>
    </message>
    <message>
        <source>The earlier rehearsal&apos;s simulated machines have the addresses that “%1” needs. Replacing removes every rehearsal from the lab, then deploys. Castle files and real hardware are not touched.</source>
        <translation>Le macchine simulate della prova precedente hanno gli indirizzi che servono a “%1”. La sostituzione rimuove tutte le prove dal lab, poi fa il deploy. I file dei castelli e l&apos;hardware reale non vengono toccati.</translation>
    </message>
    <message>
        <source>&amp;Wait for the run, then close</source>
        <translation>&amp;Attendi, poi chiudi</translation>
    </message>
    <message>
        <source>Cloud porta&amp;bility report…</source>
        <translation>Rapporto di porta&amp;bilità sul cloud…</translation>
    </message>
    <message>
        <source>&amp;Replace the rehearsal and deploy</source>
        <translation>&amp;Sostituisci la prova e fai il deploy</translation>
    </message>
    <message>
        <source>&amp;Reset the lab</source>
        <translation>&amp;Azzera il lab</translation>
    </message>
    <message>
        <source>Create the file</source>
        <translation>Crea il file</translation>
    </message>
    <message>
        <source>Two-factor authentication</source>
        <translation>Autenticazione a due fattori</translation>
    </message>
    <message>
        <source>Unlock the key file</source>
        <translation>Sblocca il file delle chiavi</translation>
    </message>
</context>
<context>
    <name>castello::RunController</name>
    <message numerus="yes">
        <source>%n problem(s) block this castle; nothing was done. See Problems.</source>
        <translation>
            <numerusform>%n problema blocca questo castello; non è stato fatto nulla. Vedi Problemi.</numerusform>
            <numerusform>%n problemi bloccano questo castello; non è stato fatto nulla. Vedi Problemi.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::RunModel</name>
    <message>
        <source>%1: %2</source>
        <comment>step: what it says</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>row of the run: name, state</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>steps done</comment>
        <translation>%1 di %2</translation>
    </message>
    <message>
        <source>done</source>
        <comment>state of a machine in a run</comment>
        <translation>completata</translation>
    </message>
    <message>
        <source>%1 of ~%2</source>
        <comment>elapsed of expected: about</comment>
        <translation>%1 di ~%2</translation>
    </message>
    <message>
        <source>Machine or step</source>
        <translation>Macchina o passo</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Passi</translation>
    </message>
    <message>
        <source>Now</source>
        <comment>what a step waits for</comment>
        <translation>Adesso</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Tempo</translation>
    </message>
    <message>
        <source>%1
Runs after: %2</source>
        <comment>step, steps before it</comment>
        <translation>%1
Viene eseguito dopo: %2</translation>
    </message>
    <message>
        <source>starts after: %1</source>
        <comment>steps that come first</comment>
        <translation>inizia dopo: %1</translation>
    </message>
    <message numerus="yes">
        <source>starts after: %1 and %n more</source>
        <comment>steps that come first</comment>
        <translation>
            <numerusform>inizia dopo: %1 e %n altro</numerusform>
            <numerusform>inizia dopo: %1 e altri %n</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::RunNotice</name>
    <message>
        <source>&amp;Show the run</source>
        <translation>Mo&amp;stra l&apos;esecuzione</translation>
    </message>
    <message>
        <source>Deploying %1 failed.</source>
        <translation>Il deploy di %1 non è riuscito.</translation>
    </message>
    <message>
        <source>Destroying %1 failed.</source>
        <translation>La distruzione di %1 non è riuscita.</translation>
    </message>
    <message>
        <source>Reset the la&amp;b…</source>
        <translation>Azzera il la&amp;b…</translation>
    </message>
    <message>
        <source>The lab still holds another rehearsal: %1</source>
        <translation>Il lab contiene ancora un&apos;altra prova: %1</translation>
    </message>
    <message>
        <source>Check the &amp;connection…</source>
        <translation>Controlla la &amp;connessione…</translation>
    </message>
    <message>
        <source>Save the &amp;kubeconfig…</source>
        <translation>Salva il &amp;kubeconfig…</translation>
    </message>
    <message>
        <source>Show &amp;Health</source>
        <translation>Mostra &amp;lo stato</translation>
    </message>
    <message>
        <source>Show &amp;Events</source>
        <translation>Mostra gli &amp;eventi</translation>
    </message>
    <message>
        <source>Cop&amp;y the command</source>
        <translation>Cop&amp;ia il comando</translation>
    </message>
    <message>
        <source>The simulated lab is now empty. Press Deploy to begin a new rehearsal.</source>
        <translation>Il lab simulato ora è vuoto. Premi Deploy per cominciare una nuova prova.</translation>
    </message>
    <message>
        <source>Re&amp;try the run…</source>
        <translation>Rip&amp;rova l&apos;esecuzione…</translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation>Ri&amp;prendi l&apos;esecuzione…</translation>
    </message>
    <message>
        <source>Open the set-up checklist</source>
        <translation>Apri la lista di configurazione</translation>
    </message>
</context>
<context>
    <name>castello::RunPanel</name>
    <message>
        <source>Progress of the run</source>
        <translation>Avanzamento dell&apos;esecuzione</translation>
    </message>
    <message>
        <source>Selected step&apos;s messages</source>
        <translation>Messaggi del passo selezionato</translation>
    </message>
    <message>
        <source>Destroy of %1</source>
        <translation>Distruzione di %1</translation>
    </message>
    <message>
        <source>Deploy of %1</source>
        <translation>Deploy di %1</translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation>Arresto in corso…</translation>
    </message>
    <message>
        <source>Destroying %1…</source>
        <translation>Distruzione di %1 in corso…</translation>
    </message>
    <message>
        <source>Deploying %1…</source>
        <translation>Deploy di %1 in corso…</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n step(s)</source>
        <translation>
            <numerusform>%1 di %n passo</numerusform>
            <numerusform>%1 di %n passi</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · %2 · about %3 left</source>
        <comment>steps · elapsed · remaining</comment>
        <translation>%1 · %2 · circa %3 rimanenti</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>steps · elapsed</comment>
        <translation>%1 · %2</translation>
    </message>
    <message>
        <source>The last run of %1 did not finish</source>
        <translation>L&apos;ultima esecuzione di %1 non è stata completata</translation>
    </message>
    <message>
        <source>Nothing has run yet</source>
        <translation>Ancora nessuna esecuzione</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>A&amp;nnulla</translation>
    </message>
    <message>
        <source>Pa&amp;use</source>
        <translation>&amp;Sospendi</translation>
    </message>
    <message>
        <source>Running steps finish; no new ones start until you continue</source>
        <translation>I passi in corso vengono completati; non ne partono altri finché non prosegui</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation>Pr&amp;osegui</translation>
    </message>
    <message>
        <source>Destroying %1 is paused</source>
        <translation>Distruzione di %1 sospesa</translation>
    </message>
    <message>
        <source>Deploying %1 is paused</source>
        <translation>Deploy di %1 sospeso</translation>
    </message>
    <message>
        <source>Pausing: running steps are finishing…</source>
        <translation>Sospensione: completamento dei passi in corso…</translation>
    </message>
    <message>
        <source>Stops the run within a second; you can resume it later</source>
        <translation>Interrompe l&apos;esecuzione entro un secondo; puoi riprenderla in seguito</translation>
    </message>
    <message>
        <source>Completed steps are kept. Resume checks the current state, shows the remaining steps, and continues after you confirm.</source>
        <translation>I passi completati restano validi. Riprendi verifica lo stato attuale, mostra i passi rimanenti e prosegue dopo la tua conferma.</translation>
    </message>
    <message>
        <source>Deploy creates a plan, asks you to confirm it, and then shows the progress of each step here.</source>
        <translation>Deploy crea un piano, chiede conferma e poi mostra qui l&apos;avanzamento di ogni passo.</translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation>Ri&amp;prendi l&apos;esecuzione…</translation>
    </message>
    <message>
        <source>Re&amp;try the run…</source>
        <translation>Rip&amp;rova l&apos;esecuzione…</translation>
    </message>
    <message>
        <source>Verifying the result…</source>
        <translation>Verifica del risultato…</translation>
    </message>
    <message>
        <source>%1 · the steps show lab time, which runs %2× faster</source>
        <translation>%1 · i passi mostrano il tempo del lab, %2× più veloce</translation>
    </message>
</context>
<context>
    <name>castello::RunTree</name>
    <message>
        <source>Steps of the run</source>
        <translation>Passi dell&apos;esecuzione</translation>
    </message>
    <message>
        <source>Select a machine or a step to see its messages</source>
        <translation>Seleziona una macchina o un passo per vederne i messaggi</translation>
    </message>
</context>
<context>
    <name>castello::SecretCommands</name>
    <message>
        <source>Enter a secret…</source>
        <translation>Inserisci un segreto…</translation>
    </message>
    <message>
        <source>Saves a token, a password or keys in the key store</source>
        <translation>Salva un token, una password o delle chiavi nell&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>A secret is sent only to the servers that it is allowed for</source>
        <translation>Un segreto viene inviato solo ai server per cui è autorizzato</translation>
    </message>
    <message>
        <source>Remove a secret…</source>
        <translation>Rimuovi un segreto…</translation>
    </message>
    <message>
        <source>Deletes an entry of the key store</source>
        <translation>Elimina una voce dell&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>Import Talos secrets…</source>
        <translation>Importa i segreti Talos…</translation>
    </message>
    <message>
        <source>Choose secrets.yaml or a control plane config</source>
        <translation>Scegli secrets.yaml o la configurazione di un control plane</translation>
    </message>
    <message>
        <source>Importing the secrets…</source>
        <translation>Importazione dei segreti…</translation>
    </message>
    <message>
        <source>Enter a secret</source>
        <translation>Inserisci un segreto</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Salva</translation>
    </message>
    <message>
        <source>User name</source>
        <translation>Nome utente</translation>
    </message>
    <message>
        <source>Access key ID</source>
        <translation>ID della chiave di accesso</translation>
    </message>
    <message>
        <source>Secret access key</source>
        <translation>Chiave di accesso segreta</translation>
    </message>
    <message>
        <source>Password</source>
        <translation>Password</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valore</translation>
    </message>
    <message>
        <source>Enter a URL that begins with https://.</source>
        <translation>Inserisci un URL che inizia con https://.</translation>
    </message>
    <message>
        <source>Fill in every field.</source>
        <translation>Compila tutti i campi.</translation>
    </message>
    <message>
        <source>“%1” is saved in the key store.</source>
        <translation>«%1» è stato salvato nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Any castle file can then send this secret to that server. Allow only your own servers.</source>
        <translation>Qualsiasi file di castello potrà inviare questo segreto a quel server. Autorizza solo i tuoi server.</translation>
    </message>
    <message>
        <source>Server, as https://HOST:PORT</source>
        <translation>Server, nella forma https://HOST:PORTA</translation>
    </message>
    <message>
        <source>Remove a secret</source>
        <translation>Rimuovi un segreto</translation>
    </message>
    <message>
        <source>“%1” is no longer in the key store.</source>
        <translation>«%1» non è più nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Updating the key store…</source>
        <translation>Aggiornamento dell&apos;archivio delle chiavi…</translation>
    </message>
    <message>
        <source>Imports the secrets of an existing cluster from its secrets.yaml or a control plane config</source>
        <translation>Importa i segreti di un cluster esistente dal suo secrets.yaml o dalla configurazione di un control plane</translation>
    </message>
    <message>
        <source>Enter both values, separated by a colon: ID:SECRET.</source>
        <translation>Inserisci entrambe le parti, separate da due punti: ID:SEGRETO.</translation>
    </message>
    <message>
        <source>Allow sending a secret to another server…</source>
        <translation>Autorizza l&apos;invio di un segreto a un altro server…</translation>
    </message>
    <message>
        <source>The secret is saved in the key store, never in the castle file, and replaces an earlier value.</source>
        <translation>Il segreto viene salvato nell&apos;archivio delle chiavi, mai nel file del castello, e sostituisce il valore precedente.</translation>
    </message>
    <message>
        <source>Allow sending a secret to another server</source>
        <translation>Autorizza l&apos;invio di un segreto a un altro server</translation>
    </message>
    <message>
        <source>Allow this server</source>
        <translation>Autorizza il server</translation>
    </message>
    <message>
        <source>Removing a secret cannot be undone. Other castles may use the same key store entry.</source>
        <translation>La rimozione di un segreto non si può annullare. Altri castelli potrebbero usare la stessa voce dell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation>Rimuovi il segreto</translation>
    </message>
</context>
<context>
    <name>castello::ServerBox</name>
    <message>
        <source>Ch&amp;eck server</source>
        <translation>Control&amp;la il server</translation>
    </message>
    <message>
        <source>&amp;Trust this certificate</source>
        <translation>&amp;Fidati di questo certificato</translation>
    </message>
    <message>
        <source>Checks the server&apos;s certificate; nothing secret is sent</source>
        <translation>Legge il certificato del server; non viene inviato nulla di segreto</translation>
    </message>
    <message>
        <source>&amp;Address of Proxmox VE</source>
        <translation>Indiri&amp;zzo di Proxmox VE</translation>
    </message>
    <message>
        <source>SHA-256 fingerprint: %1</source>
        <translation>Impronta SHA-256: %1</translation>
    </message>
    <message>
        <source>The certificate was issued for %1, not for %2. That is common when a server is reached by IP address.</source>
        <translation>Il certificato è stato emesso per %1, non per %2. È comune quando un server viene raggiunto tramite indirizzo IP.</translation>
    </message>
    <message>
        <source>This computer trusts the server&apos;s certificate.</source>
        <translation>Questo computer si fida del certificato del server.</translation>
    </message>
    <message>
        <source>The castle trusts this certificate.</source>
        <translation>Il castello si fida di questo certificato.</translation>
    </message>
    <message>
        <source>You trust this certificate, for this server only.</source>
        <translation>Ti fidi di questo certificato, solo per questo server.</translation>
    </message>
    <message>
        <source>This is not the certificate that the castle trusts.</source>
        <translation>Questo non è il certificato di cui il castello si fida.</translation>
    </message>
    <message>
        <source>The name or IP address of any host in the Proxmox cluster, as you enter it in a browser</source>
        <translation>Il nome o l&apos;indirizzo IP di un host qualsiasi del cluster Proxmox, come lo inserisci nel browser</translation>
    </message>
    <message>
        <source>Either the certificate was renewed, or a different server responds at this address. Nothing was sent. Trust the certificate only after comparing the fingerprint.</source>
        <translation>Il certificato è stato rinnovato, oppure a questo indirizzo risponde un altro server. Non è stato inviato nulla. Fidati del certificato solo dopo aver confrontato l&apos;impronta.</translation>
    </message>
    <message>
        <source>1  Proxmox server</source>
        <translation>1  Server Proxmox</translation>
    </message>
    <message>
        <source>Compare this fingerprint with the SHA-256 fingerprint that the server itself shows: in its web interface under the host, System, Certificates, View Certificate of pve-ssl.pem; or on the host with “pvenode cert info”.</source>
        <translation>Confronta questa impronta con l&apos;impronta SHA-256 che mostra il server stesso: nella sua interfaccia web sotto l&apos;host, System, Certificates, View Certificate di pve-ssl.pem; oppure sull&apos;host con “pvenode cert info”.</translation>
    </message>
    <message>
        <source>The certificate is signed by %1 and valid until %2.</source>
        <translation>Il certificato è firmato da %1 e valido fino al %2.</translation>
    </message>
    <message>
        <source>Is this your Proxmox server?</source>
        <translation>È il tuo server Proxmox?</translation>
    </message>
    <message>
        <source>The server&apos;s certificate is self-signed, as usual for Proxmox, so it cannot be verified. Nothing secret was sent yet.</source>
        <translation>Il certificato del server è autofirmato, come di consueto in Proxmox, quindi non si può verificare. Non è stato ancora inviato nulla di segreto.</translation>
    </message>
</context>
<context>
    <name>castello::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation>Impostazioni</translation>
    </message>
    <message>
        <source>&amp;General</source>
        <translation>&amp;Generale</translation>
    </message>
    <message>
        <source>S&amp;hortcuts</source>
        <translation>S&amp;corciatoie</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>&amp;Applica</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>Ann&amp;ulla</translation>
    </message>
    <message>
        <source>System default</source>
        <comment>language</comment>
        <translation>Come il sistema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Lingua</translation>
    </message>
    <message>
        <source>Another language takes effect at the next start.</source>
        <translation>La nuova lingua avrà effetto dal prossimo avvio.</translation>
    </message>
    <message>
        <source>System default</source>
        <comment>light or dark</comment>
        <translation>Come il sistema</translation>
    </message>
    <message>
        <source>Light</source>
        <comment>theme</comment>
        <translation>Chiaro</translation>
    </message>
    <message>
        <source>Dark</source>
        <comment>theme</comment>
        <translation>Scuro</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Tema</translation>
    </message>
    <message>
        <source>The system&apos;s keychain</source>
        <translation>Portachiavi del sistema</translation>
    </message>
    <message>
        <source>Environment variables</source>
        <translation>Variabili d&apos;ambiente</translation>
    </message>
    <message>
        <source>A file with a passphrase</source>
        <translation>File con passphrase</translation>
    </message>
    <message>
        <source>&amp;Secrets are kept in</source>
        <translation>&amp;Segreti conservati in</translation>
    </message>
    <message>
        <source>Key &amp;file</source>
        <translation>&amp;File delle chiavi</translation>
    </message>
    <message>
        <source>× real time</source>
        <comment>speed of the lab</comment>
        <translation>× tempo reale</translation>
    </message>
    <message>
        <source>Speed of the la&amp;b</source>
        <translation>Velocità del la&amp;b</translation>
    </message>
    <message>
        <source> s</source>
        <comment>seconds</comment>
        <translation> s</translation>
    </message>
    <message>
        <source>Autosa&amp;ve every</source>
        <translation>Sal&amp;vataggio automatico ogni</translation>
    </message>
    <message>
        <source>Shortcuts of every command</source>
        <translation>Scorciatoie di tutti i comandi</translation>
    </message>
    <message>
        <source>Restore &amp;defaults</source>
        <translation>Ripristina i valori pre&amp;definiti</translation>
    </message>
    <message>
        <source>Some commands share a shortcut; it triggers only one of them.</source>
        <translation>Alcuni comandi condividono una scorciatoia, che ne attiva uno solo.</translation>
    </message>
    <message>
        <source>Scrolls; with Ctrl it zooms</source>
        <translation>Scorre; con Ctrl fa lo zoom</translation>
    </message>
    <message>
        <source>Zooms; with Ctrl it scrolls</source>
        <translation>Fa lo zoom; con Ctrl scorre</translation>
    </message>
    <message>
        <source>&amp;Mouse wheel</source>
        <translation>&amp;Rotella del mouse</translation>
    </message>
    <message>
        <source>Select a command and press F2 to record its shortcut.</source>
        <translation>Seleziona un comando e premi F2 per registrarne la scorciatoia.</translation>
    </message>
    <message>
        <source>This key store is used for real providers. The simulated lab stores its secrets separately.</source>
        <translation>Questo archivio delle chiavi vale per i provider reali. Il lab simulato salva i suoi segreti a parte.</translation>
    </message>
</context>
<context>
    <name>castello::SetupFixes</name>
    <message>
        <source>The public key is on the clipboard.</source>
        <translation>La chiave pubblica è negli appunti.</translation>
    </message>
    <message>
        <source>Choose your age key file</source>
        <translation>Scegli il file della tua chiave age</translation>
    </message>
    <message>
        <source>Back up the age key</source>
        <translation>Salva una copia della chiave age</translation>
    </message>
    <message>
        <source>Saving the key…</source>
        <translation>Salvataggio della chiave…</translation>
    </message>
    <message>
        <source>Set the cluster&apos;s age key</source>
        <translation>Imposta la chiave age del cluster</translation>
    </message>
    <message>
        <source>Castello then stores your secrets in one encrypted file instead of the system keychain. You choose its passphrase when the first secret is saved.</source>
        <translation>Castello salverà i tuoi segreti in un unico file cifrato anziché nel portachiavi di sistema. Sceglierai la passphrase quando viene salvato il primo segreto.</translation>
    </message>
    <message>
        <source>Use this file</source>
        <translation>Usa questo file</translation>
    </message>
    <message>
        <source>Enter the full path of a file.</source>
        <translation>Inserisci il percorso completo di un file.</translation>
    </message>
    <message>
        <source>Workloads repository</source>
        <translation>Repository dei workload</translation>
    </message>
    <message>
        <source>Infrastructure repository</source>
        <translation>Repository dell&apos;infrastruttura</translation>
    </message>
    <message>
        <source>Create the repository at your Git host first; it can be empty. An SSH URL uses your ssh-agent or the keys in ~/.ssh. For an HTTPS URL, the checklist asks for a token.</source>
        <translation>Crea prima il repository sul tuo servizio Git; può essere vuoto. Un URL SSH usa il tuo ssh-agent o le chiavi in ~/.ssh. Per un URL HTTPS la lista chiede un token.</translation>
    </message>
    <message>
        <source>Test connection</source>
        <translation>Prova la connessione</translation>
    </message>
    <message>
        <source>Change the repository</source>
        <translation>Cambia il repository</translation>
    </message>
    <message>
        <source>Reading the server&apos;s SSH key…</source>
        <translation>Lettura della chiave SSH del server…</translation>
    </message>
    <message>
        <source>Trust the SSH key of %1?</source>
        <translation>Considerare attendibile la chiave SSH di %1?</translation>
    </message>
    <message>
        <source>Compare this fingerprint with those that your Git host publishes:

%1

The key is added to ~/.ssh/known_hosts, and Flux will trust it too.</source>
        <translation>Confronta questa impronta con quelle pubblicate dal tuo servizio Git:

%1

La chiave viene aggiunta a ~/.ssh/known_hosts e sarà attendibile anche per Flux.</translation>
    </message>
    <message>
        <source>Use a passphrase file for secrets</source>
        <translation>Usa un file con passphrase per i segreti</translation>
    </message>
    <message>
        <source>New or existing secrets file</source>
        <translation>File dei segreti, nuovo o esistente</translation>
    </message>
    <message>
        <source>&amp;Trust the SSH key</source>
        <translation>&amp;Considera attendibile la chiave</translation>
    </message>
</context>
<context>
    <name>castello::SetupPage</name>
    <message>
        <source>Castle file</source>
        <translation>File del castello</translation>
    </message>
    <message>
        <source>Key store</source>
        <translation>Archivio delle chiavi</translation>
    </message>
    <message>
        <source>Server and credentials</source>
        <translation>Server e credenziali</translation>
    </message>
    <message>
        <source>Castello creates the machines through the provider&apos;s API.</source>
        <translation>Castello crea le macchine tramite l&apos;API del provider.</translation>
    </message>
    <message>
        <source>Free IP addresses</source>
        <translation>Indirizzi IP liberi</translation>
    </message>
    <message>
        <source>No other device may use the cluster&apos;s static addresses.</source>
        <translation>Nessun altro dispositivo deve usare gli indirizzi statici del cluster.</translation>
    </message>
    <message>
        <source>age key and its backup</source>
        <translation>Chiave age e sua copia</translation>
    </message>
    <message>
        <source>Git repositories</source>
        <translation>Repository Git</translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation>Chiave di deploy</translation>
    </message>
    <message>
        <source>Other secrets</source>
        <translation>Altri segreti</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Salva</translation>
    </message>
    <message>
        <source>Show problems</source>
        <translation>Mostra i problemi</translation>
    </message>
    <message>
        <source>Use a passphrase file…</source>
        <translation>Usa un file con passphrase…</translation>
    </message>
    <message>
        <source>Change…</source>
        <translation>Cambia…</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Connetti…</translation>
    </message>
    <message>
        <source>Edit the addresses</source>
        <translation>Modifica gli indirizzi</translation>
    </message>
    <message>
        <source>Create the key</source>
        <translation>Crea la chiave</translation>
    </message>
    <message>
        <source>Import…</source>
        <translation>Importa…</translation>
    </message>
    <message>
        <source>Change the URL…</source>
        <translation>Cambia l&apos;URL…</translation>
    </message>
    <message>
        <source>Verify the server…</source>
        <translation>Verifica il server…</translation>
    </message>
    <message>
        <source>Copy public key</source>
        <translation>Copia la chiave pubblica</translation>
    </message>
    <message>
        <source>Enter secret…</source>
        <translation>Inserisci il segreto…</translation>
    </message>
    <message>
        <source>Test again</source>
        <translation>Riprova</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Pronto</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>Avviso</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Non controllato</translation>
    </message>
    <message>
        <source>To do</source>
        <translation>Da fare</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Non riuscito</translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation>pronti: %1 su %2</translation>
    </message>
    <message>
        <source>Progress of the set-up</source>
        <translation>Avanzamento della configurazione</translation>
    </message>
    <message>
        <source>‹ Back to the canvas</source>
        <translation>‹ Torna al canvas</translation>
    </message>
    <message>
        <source>Finish these steps, then press Deploy. Nothing here creates a VM, and the simulated lab needs none of it.</source>
        <translation>Completa questi passi, poi esegui il deploy. Qui non viene creata nessuna VM, e al laboratorio simulato non serve nulla di questo.</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Controllo…</translation>
    </message>
    <message>
        <source>Open the checklist</source>
        <translation>Apri la lista</translation>
    </message>
    <message>
        <source>The castle file describes the cluster, and holds no secrets.</source>
        <translation>Il file del castello descrive il cluster e non contiene segreti.</translation>
    </message>
    <message>
        <source>The age key decrypts every secret of the cluster.</source>
        <translation>La chiave age decifra tutti i segreti del cluster.</translation>
    </message>
    <message>
        <source>Castello pushes to these repositories. Flux pulls the workloads.</source>
        <translation>Castello fa il push in questi repository. Flux scarica i workload.</translation>
    </message>
    <message>
        <source>Flux needs this key to read the workloads repository.</source>
        <translation>Questa chiave serve a Flux per leggere il repository dei workload.</translation>
    </message>
    <message>
        <source>Secrets are saved in the key store, never in the castle file.</source>
        <translation>I segreti sono salvati nell&apos;archivio delle chiavi, mai nel file del castello.</translation>
    </message>
    <message>
        <source>Add my age key</source>
        <translation>Aggiungi la mia chiave</translation>
    </message>
    <message>
        <source>Publishing the website</source>
        <translation>Pubblicazione del sito web</translation>
    </message>
    <message>
        <source>Castello cannot check the steps that publish the website before the deploy. Afterwards, the Operate view shows what fails.</source>
        <translation>Prima del deploy Castello non può verificare i passi che pubblicano il sito web. Dopo, la vista Gestione mostra che cosa non funziona.</translation>
    </message>
    <message>
        <source>Back up the key…</source>
        <translation>Salva copia della chiave…</translation>
    </message>
    <message>
        <source>Check all steps again</source>
        <translation>Ricontrolla tutti i passi</translation>
    </message>
    <message>
        <source>Write the Hugo files…</source>
        <translation>Scrivi i file del sito…</translation>
    </message>
</context>
<context>
    <name>castello::SetupStatus</name>
    <message>
        <source>Set up for %1</source>
        <translation>Configurazione per %1</translation>
    </message>
    <message>
        <source>There are unsaved changes.</source>
        <translation>Ci sono modifiche non salvate.</translation>
    </message>
    <message>
        <source>Save the castle in a folder of its own. Its encrypted secrets are stored beside it.</source>
        <translation>Salva il castello in una cartella dedicata. I suoi segreti cifrati vengono salvati accanto.</translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n error(s).</source>
        <translation>
            <numerusform>Il castello ha %n errore.</numerusform>
            <numerusform>Il castello ha %n errori.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::Sharing</name>
    <message>
        <source>secrets.operators lists none of your age recipients, so you could no longer decrypt the castle&apos;s secrets; add your recipient, or ask one of the remaining operators to do this</source>
        <translation>secrets.operators non contiene nessuno dei tuoi destinatari age, quindi non potresti più decifrare i segreti del castello; aggiungi il tuo destinatario, oppure chiedi a uno degli operatori rimanenti di farlo</translation>
    </message>
</context>
<context>
    <name>castello::ShortcutModel</name>
    <message>
        <source>Command</source>
        <translation>Comando</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>Scorciatoia</translation>
    </message>
    <message>
        <source>Conflict</source>
        <comment>two commands with one shortcut</comment>
        <translation>Conflitto</translation>
    </message>
    <message>
        <source>also used by %1</source>
        <translation>usata anche da %1</translation>
    </message>
</context>
<context>
    <name>castello::SidebarRail</name>
    <message>
        <source>Closed sidebar</source>
        <translation>Barra laterale chiusa</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>Cerca</translation>
    </message>
    <message>
        <source>Opens the palette and its search</source>
        <translation>Apre la tavolozza e la sua ricerca</translation>
    </message>
    <message>
        <source>Opens the palette at “%1”</source>
        <translation>Apre la tavolozza su “%1”</translation>
    </message>
    <message>
        <source>Outline</source>
        <translation>Struttura</translation>
    </message>
    <message>
        <source>Lists the items of the castle</source>
        <translation>Elenca gli elementi del castello</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>steps that are ready</comment>
        <translation>%1 su %2</translation>
    </message>
    <message>
        <source>Set up</source>
        <translation>Configura</translation>
    </message>
</context>
<context>
    <name>castello::SiteAccess</name>
    <message>
        <source>The castle has no provider yet: connect to %1, in the Castle menu.</source>
        <translation>Il castello non ha ancora un provider: connettiti a %1, dal menu Castello.</translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n error(s); fix them first, see Problems.</source>
        <translation>
            <numerusform>Il castello ha %n errore; prima correggilo, vedi Problemi.</numerusform>
            <numerusform>Il castello ha %n errori; prima correggili, vedi Problemi.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 (simulated)</source>
        <translation>%1 (simulato)</translation>
    </message>
    <message>
        <source>Lab (simulated)</source>
        <translation>Lab (simulato)</translation>
    </message>
    <message>
        <source>This castle is a sample or was never saved. Save it as your own castle, so that it gets its own castle ID.</source>
        <translation>Questo castello è un esempio o non è mai stato salvato. Salvalo come tuo castello, così riceve un proprio ID.</translation>
    </message>
    <message>
        <source>The castle cannot be deployed on %1. See Castle ▸ Cloud portability report for the reasons.</source>
        <translation>Il deploy del castello su %1 non è possibile. I motivi sono in Castello ▸ Rapporto di portabilità sul cloud.</translation>
    </message>
</context>
<context>
    <name>castello::SnapshotCommand</name>
    <message>
        <source>Back up &amp;etcd</source>
        <translation>Backup di &amp;etcd</translation>
    </message>
    <message>
        <source>Backing up etcd: %1 so far…</source>
        <translation>Backup di etcd: finora %1…</translation>
    </message>
    <message>
        <source>Backing up etcd…</source>
        <translation>Backup di etcd…</translation>
    </message>
    <message>
        <source>S&amp;top the backup</source>
        <translation>In&amp;terrompi il backup</translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
        <translation>Snapshot di etcd salvato in %1 (%2).</translation>
    </message>
    <message>
        <source>Saves an etcd snapshot next to the castle file, encrypted for the cluster&apos;s operators. If etcd is lost, restore the snapshot with the recover command</source>
        <translation>Salva uno snapshot di etcd accanto al file del castello, cifrato per gli operatori del cluster. Se etcd va perso, ripristina lo snapshot con il comando “recover”</translation>
    </message>
    <message>
        <source>A backup is in progress</source>
        <translation>È in corso un backup</translation>
    </message>
</context>
<context>
    <name>castello::Sops</name>
    <message>
        <source>the value of the field %1</source>
        <translation>il valore del campo %1</translation>
    </message>
</context>
<context>
    <name>castello::SopsFile</name>
    <message>
        <source>%1 exists already and is not overwritten: a running cluster may depend on it</source>
        <translation>%1 esiste già e non viene sovrascritto: un cluster in funzione potrebbe dipenderne</translation>
    </message>
</context>
<context>
    <name>castello::StatusLine</name>
    <message>
        <source>Shows the problems</source>
        <translation>Mostra i problemi</translation>
    </message>
    <message>
        <source>Lab</source>
        <translation>Lab</translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation>non ancora verificato</translation>
    </message>
    <message>
        <source>nothing deployed</source>
        <translation>nessun deploy</translation>
    </message>
    <message numerus="yes">
        <source>%n machine(s) ready</source>
        <translation>
            <numerusform>%n macchina pronta</numerusform>
            <numerusform>%n macchine pronte</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n machine(s) ready</source>
        <translation>
            <numerusform>%1 di %n macchina pronta</numerusform>
            <numerusform>%1 di %n macchine pronte</numerusform>
        </translation>
    </message>
    <message>
        <source>planning…</source>
        <translation>pianificazione in corso…</translation>
    </message>
    <message>
        <source>run in progress…</source>
        <translation>esecuzione in corso…</translation>
    </message>
    <message>
        <source>stopping…</source>
        <translation>arresto in corso…</translation>
    </message>
    <message>
        <source>verifying…</source>
        <translation>verifica in corso…</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>place: how it stands</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Plan is current</source>
        <translation>Il piano è aggiornato</translation>
    </message>
    <message>
        <source>Plan is outdated</source>
        <translation>Il piano non è aggiornato</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problema</numerusform>
            <numerusform>%n problemi</numerusform>
        </translation>
    </message>
    <message>
        <source>resetting…</source>
        <translation>azzeramento…</translation>
    </message>
    <message>
        <source>Health is unknown</source>
        <translation>Stato sconosciuto</translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n richiede attenzione</numerusform>
            <numerusform>%n richiedono attenzione</numerusform>
        </translation>
    </message>
    <message>
        <source>refreshing…</source>
        <translation>aggiornamento…</translation>
    </message>
    <message>
        <source>Deployed on %1: %2</source>
        <translation>Distribuito su %1: %2</translation>
    </message>
    <message>
        <source>A cluster may run on %1</source>
        <translation>Forse distribuito su %1</translation>
    </message>
    <message>
        <source>run paused</source>
        <translation>esecuzione in pausa</translation>
    </message>
</context>
<context>
    <name>castello::Step</name>
    <message>
        <source>Prepare the secrets of %1</source>
        <translation>Preparare i segreti di %1</translation>
    </message>
    <message>
        <source>Create VM %1</source>
        <translation>Creare la VM %1</translation>
    </message>
    <message>
        <source>Start VM %1</source>
        <translation>Avviare la VM %1</translation>
    </message>
    <message>
        <source>Wait for Talos to start on %1</source>
        <translation>Attendere l&apos;avvio di Talos su %1</translation>
    </message>
    <message>
        <source>Apply the machine config to %1</source>
        <translation>Applicare la machine config a %1</translation>
    </message>
    <message>
        <source>Wait for the Talos API of %1</source>
        <translation>Attendere l&apos;API Talos di %1</translation>
    </message>
    <message>
        <source>Bootstrap the cluster on %1</source>
        <translation>Eseguire il bootstrap del cluster su %1</translation>
    </message>
    <message>
        <source>Wait for %1 to join etcd</source>
        <translation>Attendere che %1 entri in etcd</translation>
    </message>
    <message>
        <source>Fetch the kubeconfig of %1</source>
        <translation>Scaricare il kubeconfig di %1</translation>
    </message>
    <message>
        <source>Wait for the Kubernetes API of %1</source>
        <translation>Attendere l&apos;API Kubernetes di %1</translation>
    </message>
    <message>
        <source>Wait for %1 to be ready</source>
        <translation>Attendere che %1 sia pronto</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>Eseguire il drain di %1</translation>
    </message>
    <message>
        <source>Remove %1 from etcd</source>
        <translation>Rimuovere %1 da etcd</translation>
    </message>
    <message>
        <source>Delete Kubernetes node %1</source>
        <translation>Eliminare il nodo Kubernetes %1</translation>
    </message>
    <message>
        <source>Stop VM %1</source>
        <translation>Arrestare la VM %1</translation>
    </message>
    <message>
        <source>Destroy VM %1</source>
        <translation>Distruggere la VM %1</translation>
    </message>
    <message>
        <source>Eject the ISO from VM %1</source>
        <translation>Espellere la ISO dalla VM %1</translation>
    </message>
    <message>
        <source>Change VM %1</source>
        <translation>Modificare la VM %1</translation>
    </message>
    <message>
        <source>Grow the disks of %1</source>
        <translation>Ingrandire i dischi di %1</translation>
    </message>
    <message>
        <source>Change the machine config of %1</source>
        <translation>Modificare la machine config di %1</translation>
    </message>
    <message>
        <source>Shut down %1</source>
        <translation>Spegnere %1</translation>
    </message>
    <message>
        <source>Push the workloads of %1 to Git</source>
        <translation>Fare push in Git dei workload di %1</translation>
    </message>
    <message>
        <source>Install Flux on %1</source>
        <translation>Installare Flux su %1</translation>
    </message>
    <message>
        <source>Sync Flux with the workloads of %1</source>
        <translation>Sincronizzare Flux con i workload di %1</translation>
    </message>
    <message>
        <source>Wait for Flux to reconcile %1</source>
        <translation>Attendere che Flux riconcili %1</translation>
    </message>
    <message>
        <source>Save the certificates of %1</source>
        <translation>Salvare i certificati di %1</translation>
    </message>
    <message>
        <source>Uninstall Longhorn from %1 with all its volumes</source>
        <translation>Disinstallare Longhorn da %1 con tutti i suoi volumi</translation>
    </message>
    <message>
        <source>Take a snapshot of etcd on %1</source>
        <translation>Salvare uno snapshot di etcd di %1</translation>
    </message>
    <message>
        <source>Create the %1</source>
        <translation>Creare: %1</translation>
    </message>
    <message>
        <source>Uncordon %1</source>
        <translation>Uncordon di %1</translation>
    </message>
    <message>
        <source>Delete the %1</source>
        <translation>Eliminare: %1</translation>
    </message>
    <message>
        <source>Pull the installer of Talos %2 on %1</source>
        <translation>Scaricare l&apos;installer di Talos %2 su %1</translation>
    </message>
    <message>
        <source>Drain %1, install Talos %2 and reboot</source>
        <translation>Eseguire il drain di %1, installare Talos %2 e riavviare</translation>
    </message>
    <message>
        <source>Pull the images of Kubernetes %2 on %1</source>
        <translation>Scaricare le immagini di Kubernetes %2 su %1</translation>
    </message>
    <message>
        <source>Upgrade kube-apiserver on %1 to %2</source>
        <translation>Aggiornare kube-apiserver su %1 a %2</translation>
    </message>
    <message>
        <source>Upgrade controller manager and scheduler on %1 to %2</source>
        <translation>Aggiornare controller manager e scheduler su %1 a %2</translation>
    </message>
    <message>
        <source>Upgrade the kubelet on %1 to %2</source>
        <translation>Aggiornare il kubelet su %1 a %2</translation>
    </message>
    <message>
        <source>Sync the bootstrap manifests of %1</source>
        <translation>Sincronizzare i manifest di bootstrap di %1</translation>
    </message>
    <message>
        <source>Back up the volumes of %1</source>
        <translation>Fare il backup dei volumi di %1</translation>
    </message>
    <message>
        <source>Wait for Longhorn to read the backup target of %1</source>
        <translation>Attendere che Longhorn legga la destinazione dei backup di %1</translation>
    </message>
    <message>
        <source>Update the list of volumes of %1</source>
        <translation>Aggiornare l’elenco dei volumi di %1</translation>
    </message>
    <message>
        <source>Wait for a stable control plane on %1</source>
        <translation>Attendere che il control plane su %1 sia stabile</translation>
    </message>
    <message>
        <source>Check the volume replicas before %1 restarts</source>
        <translation>Controllare le repliche dei volumi prima del riavvio di %1</translation>
    </message>
    <message>
        <source>Move the volume replicas off %1</source>
        <translation>Spostare le repliche dei volumi da %1</translation>
    </message>
    <message>
        <source>Register the disks of %1 with Longhorn</source>
        <translation>Registrare i dischi di %1 in Longhorn</translation>
    </message>
    <message>
        <source>Remove %1 from Longhorn</source>
        <translation>Rimuovere %1 da Longhorn</translation>
    </message>
    <message>
        <source>Migrate VM %1</source>
        <translation>Migrare la VM %1</translation>
    </message>
    <message>
        <source>Update the OpenTofu project of %1</source>
        <translation>Aggiornare il progetto OpenTofu di %1</translation>
    </message>
    <message>
        <source>Reserve the volumes of %1 for their PVCs</source>
        <translation>Riservare i volumi di %1 ai loro PVC</translation>
    </message>
    <message>
        <source>Copy the Talos image to %1</source>
        <translation>Copiare l&apos;immagine di Talos su %1</translation>
    </message>
    <message>
        <source>Copy the versions from Git into the castle file of %1</source>
        <translation>Copiare le versioni da Git nel file del castello %1</translation>
    </message>
    <message>
        <source>Restore volume %1</source>
        <translation>Ripristinare il volume %1</translation>
    </message>
</context>
<context>
    <name>castello::StepAttempts</name>
    <message>
        <source>waiting for a Proxmox lock held by another operation</source>
        <translation>in attesa di un lock di Proxmox tenuto da un’altra operazione</translation>
    </message>
</context>
<context>
    <name>castello::SwitchField</name>
    <message>
        <source>Yes</source>
        <comment>a setting is on</comment>
        <translation>Sì</translation>
    </message>
</context>
<context>
    <name>castello::Talos</name>
    <message>
        <source>There is no Talos contract “%1”; set versions.contract to one of: %2.</source>
        <translation>Non esiste un contratto Talos “%1”; imposta versions.contract su uno tra: %2.</translation>
    </message>
    <message>
        <source>The machine sent a kubeconfig archive that cannot be read; try again.</source>
        <translation>La macchina ha inviato un archivio kubeconfig illeggibile; riprova.</translation>
    </message>
    <message>
        <source>The machine sent an archive that cannot be read; try again.</source>
        <translation>La macchina ha inviato un archivio illeggibile; riprova.</translation>
    </message>
    <message>
        <source>Talos %1 does not support machine configs of version contract %2; change versions.talos or versions.contract.</source>
        <translation>Talos %1 non supporta le machine config del version contract %2; modifica versions.talos o versions.contract.</translation>
    </message>
    <message>
        <source>Talos %1 does not support Kubernetes %2; change versions.kubernetes.</source>
        <translation>Talos %1 non supporta Kubernetes %2; modifica versions.kubernetes.</translation>
    </message>
</context>
<context>
    <name>castello::TargetSwitch</name>
    <message>
        <source>Deploy to a simulation on this computer</source>
        <translation>Esegui il deploy in una simulazione su questo computer</translation>
    </message>
    <message>
        <source>Deploy to real machines</source>
        <translation>Esegui il deploy su macchine reali</translation>
    </message>
    <message>
        <source>Deploy target</source>
        <translation>Destinazione del deploy</translation>
    </message>
</context>
<context>
    <name>castello::Text</name>
    <message>
        <source>the broadcast address</source>
        <translation>l&apos;indirizzo di broadcast</translation>
    </message>
    <message>
        <source>the gateway</source>
        <translation>il gateway</translation>
    </message>
    <message>
        <source>the DHCP range</source>
        <translation>l&apos;intervallo DHCP</translation>
    </message>
    <message>
        <source>the load balancer in front of the control planes</source>
        <translation>il load balancer davanti ai control plane</translation>
    </message>
    <message>
        <source>the load balancer&apos;s pool</source>
        <translation>il pool del load balancer</translation>
    </message>
    <message>
        <source>“%1” can have only one of vip, address, dns and loadBalancer</source>
        <translation>“%1” può avere solo uno tra vip, address, dns e loadBalancer</translation>
    </message>
    <message>
        <source>This castle was written for a newer Castello (%1); update Castello</source>
        <translation>Questo castello è stato scritto per un Castello più recente (%1); aggiorna Castello</translation>
    </message>
    <message>
        <source>This document is a “%1”, not a Castle</source>
        <translation>Questo documento è un “%1”, non un Castle</translation>
    </message>
    <message>
        <source>“%1” has no value; write %2 or remove the line</source>
        <translation>“%1” non ha valore; scrivi %2 o elimina la riga</translation>
    </message>
    <message>
        <source>“%1” must be %2</source>
        <translation>“%1” deve essere %2</translation>
    </message>
    <message>
        <source>a list, for example [a, b]</source>
        <translation>una lista, per esempio [a, b]</translation>
    </message>
    <message>
        <source>“%1” is empty; write a value or remove the line</source>
        <translation>“%1” è vuoto; scrivi un valore o elimina la riga</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true o false</translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation>un numero intero</translation>
    </message>
    <message>
        <source>“%1” must be from %2 to %3</source>
        <translation>“%1” deve essere compreso tra %2 e %3</translation>
    </message>
    <message>
        <source>The key “%1” is not known here</source>
        <translation>La chiave “%1” non è riconosciuta qui</translation>
    </message>
    <message>
        <source>The key “%1” is not known here: did you mean %2?</source>
        <translation>La chiave “%1” non è riconosciuta qui: intendevi %2?</translation>
    </message>
    <message>
        <source>The key “%1” is missing</source>
        <translation>Manca la chiave “%1”</translation>
    </message>
    <message>
        <source>“%1” lacks the key “%2”</source>
        <translation>In “%1” manca la chiave “%2”</translation>
    </message>
    <message>
        <source>a name server</source>
        <translation>un server DNS</translation>
    </message>
    <message>
        <source>a time server</source>
        <translation>un server NTP</translation>
    </message>
    <message>
        <source>a server that the machines use</source>
        <translation>un server usato dalle macchine</translation>
    </message>
    <message>
        <source>a Git server</source>
        <translation>un server Git</translation>
    </message>
    <message>
        <source>the mirror of %1</source>
        <translation>il mirror di %1</translation>
    </message>
    <message>
        <source>the registry of “%1”</source>
        <translation>il registry di “%1”</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n problem(s)</source>
        <translation>
            <numerusform>Correggi %n problema</numerusform>
            <numerusform>Correggi %n problemi</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” cannot be read; check its permissions</source>
        <translation>Impossibile leggere “%1”; controllane i permessi</translation>
    </message>
    <message>
        <source>error</source>
        <translation>errore</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avviso</translation>
    </message>
    <message>
        <source>hint</source>
        <translation>suggerimento</translation>
    </message>
    <message>
        <source>“%1” was changed by another program; open it again</source>
        <translation>“%1” è stato modificato da un altro programma; riaprilo</translation>
    </message>
    <message>
        <source>“%1” cannot be written; check the permissions of its folder</source>
        <translation>Impossibile scrivere “%1”; controlla i permessi della sua cartella</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>Riga %1, colonna %2: %3</translation>
    </message>
    <message>
        <source>The new value must be YAML on one line, for example 4 or [a, b]</source>
        <translation>Il nuovo valore deve essere YAML su una sola riga, per esempio 4 o [a, b]</translation>
    </message>
    <message>
        <source>the new value</source>
        <translation>il nuovo valore</translation>
    </message>
    <message>
        <source>Set %1</source>
        <translation>Imposta %1</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Rimuovi %1</translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation>Rinomina %1 in %2</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sì</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>That looks like a secret; secrets never go in a castle file</source>
        <translation>Sembra un segreto; i segreti non vanno mai in un file di castello</translation>
    </message>
    <message>
        <source>Set %1 of %2 to %3</source>
        <comment>undo</comment>
        <translation>Imposta %1 di %2 su %3</translation>
    </message>
    <message>
        <source>Rename group %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina il gruppo %1 in %2</translation>
    </message>
    <message>
        <source>Rename network %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina la rete %1 in %2</translation>
    </message>
    <message>
        <source>Rename application %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina l’applicazione %1 in %2</translation>
    </message>
    <message>
        <source>Rename provider %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina il provider %1 in %2</translation>
    </message>
    <message>
        <source>Rename host %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina l&apos;host %1 in %2</translation>
    </message>
    <message>
        <source>Clone VM %1 from template %2</source>
        <translation>Clonare la VM %1 dal template %2</translation>
    </message>
    <message>
        <source>VM %1 is left alone: %2</source>
        <translation>la VM %1 non viene toccata: %2</translation>
    </message>
    <message>
        <source>%1 is protected: this plan is refused until metadata.protected is false</source>
        <translation>%1 è protetto: questo piano viene rifiutato finché metadata.protected non è false</translation>
    </message>
    <message>
        <source>everything on disk %1 (%2)</source>
        <translation>tutto ciò che è sul disco %1 (%2)</translation>
    </message>
    <message>
        <source>This is not a SHA-256 fingerprint; write 32 pairs of hexadecimal digits with colons</source>
        <translation>Questa non è un&apos;impronta SHA-256; scrivi 32 coppie di cifre esadecimali separate da due punti</translation>
    </message>
    <message>
        <source>Choose at least one host</source>
        <translation>Scegli almeno un host</translation>
    </message>
    <message>
        <source>Name the resource pool for the machines</source>
        <translation>Indica il pool di risorse per le macchine</translation>
    </message>
    <message>
        <source>Choose a storage for the disks and one for the images</source>
        <translation>Scegli uno storage per i dischi e uno per le immagini</translation>
    </message>
    <message numerus="yes">
        <source>Import %n host(s) of %1</source>
        <translation>
            <numerusform>Importa %n host di %1</numerusform>
            <numerusform>Importa %n host di %1</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” is not a range of VMIDs; write the first and the last, for example 420-499</source>
        <translation>“%1” non è un intervallo di VMID; scrivi il primo e l&apos;ultimo, per esempio 420-499</translation>
    </message>
    <message>
        <source>Proxmox node</source>
        <translation>Nodo Proxmox</translation>
    </message>
    <message>
        <source>VMID</source>
        <translation>VMID</translation>
    </message>
    <message>
        <source>bridge %1</source>
        <translation>bridge %1</translation>
    </message>
    <message>
        <source>the Proxmox server of “%1”</source>
        <translation>il server Proxmox di “%1”</translation>
    </message>
    <message>
        <source>VMID %1 is taken, so %2 gets %3</source>
        <translation>il VMID %1 è occupato, quindi %2 riceve %3</translation>
    </message>
    <message>
        <source>Talos does not run on a processor like %1</source>
        <translation>Talos non funziona su un processore come %1</translation>
    </message>
    <message>
        <source>Remove “linkedClone”</source>
        <translation>Rimuovi “linkedClone”</translation>
    </message>
    <message numerus="yes">
        <source>This range is too small for %n machine(s)</source>
        <translation>
            <numerusform>Questo intervallo è troppo piccolo per %n macchina</numerusform>
            <numerusform>Questo intervallo è troppo piccolo per %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>The castle&apos;s schema cannot be read; install Castello again</source>
        <translation>Impossibile leggere lo schema del castello; reinstalla Castello</translation>
    </message>
    <message>
        <source>The DHCP range is not inside %1</source>
        <translation>L&apos;intervallo DHCP non è all&apos;interno di %1</translation>
    </message>
    <message>
        <source>%1 is not in the load balancer&apos;s pool (components.metallb.pool)</source>
        <translation>%1 non è nel pool del load balancer (components.metallb.pool)</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of an application</source>
        <translation>“%1” non può essere il nome di un’applicazione</translation>
    </message>
    <message>
        <source>Give the application another name.</source>
        <translation>Dai all&apos;applicazione un altro nome.</translation>
    </message>
    <message>
        <source>“%1” is not a valid host name</source>
        <translation>“%1” non è un nome host valido</translation>
    </message>
    <message>
        <source>Give each application its own host name.</source>
        <translation>Dai a ogni applicazione un nome host diverso.</translation>
    </message>
    <message>
        <source>%1 cannot be the IPv6 subnet of %2</source>
        <translation>%1 non può essere la subnet IPv6 di %2</translation>
    </message>
    <message>
        <source>The gateway %1 is not in the network&apos;s IPv6 subnet</source>
        <translation>Il gateway %1 non è nella subnet IPv6 della rete</translation>
    </message>
    <message>
        <source>Give pods IPv4 addresses only</source>
        <translation>Dai ai pod solo indirizzi IPv4</translation>
    </message>
    <message>
        <source>This remote is an example; enter the address of your own repository</source>
        <translation>Questo remote è un esempio; inserisci l&apos;indirizzo del tuo repository</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a castle</source>
        <translation>“%1” non può essere il nome di un castello</translation>
    </message>
    <message>
        <source>“%1” is not a domain</source>
        <translation>“%1” non è un dominio</translation>
    </message>
    <message>
        <source>“%1” is not a host name</source>
        <translation>“%1” non è un nome di host</translation>
    </message>
    <message>
        <source>Another group has the id “%1” already; machines would be mixed up</source>
        <translation>Un altro gruppo ha già l&apos;id “%1”; le macchine verrebbero confuse</translation>
    </message>
    <message>
        <source>“%1” is not an e-mail address</source>
        <translation>“%1” non è un indirizzo e-mail</translation>
    </message>
    <message>
        <source>Workers refuse a config with %1; move this patch to the group of the control planes</source>
        <translation>I worker rifiutano una configurazione con %1; sposta questa patch nel gruppo dei control plane</translation>
    </message>
    <message numerus="yes">
        <source>A control plane should have %n core(s) or more</source>
        <translation>
            <numerusform>Un control plane dovrebbe avere almeno %n core</numerusform>
            <numerusform>Un control plane dovrebbe avere almeno %n core</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n control planes tolerate no more failures than one fewer; use an odd number</source>
        <translation>
            <numerusform>Con %n control plane si tollera lo stesso numero di guasti che con uno in meno; scegli un numero dispari</numerusform>
            <numerusform>Con %n control plane si tollera lo stesso numero di guasti che con uno in meno; scegli un numero dispari</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd needs a majority of its members: %1 of %2 must be up.</source>
        <translation>etcd richiede la maggioranza dei membri: devono essere attivi %1 su %2.</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a data disk; write up to 34 letters, digits and dashes</source>
        <translation>“%1” non può essere il nome di un disco dati; scrivi fino a 34 lettere, cifre e trattini</translation>
    </message>
    <message>
        <source>No machine has a data disk for Longhorn; write dataDisks: {longhorn: 100GiB} in a group</source>
        <translation>Nessuna macchina ha un disco dati per Longhorn; scrivi dataDisks: {longhorn: 100GiB} in un gruppo</translation>
    </message>
    <message numerus="yes">
        <source>Only %n machine(s) have a data disk for Longhorn, so volumes stay degraded</source>
        <translation>
            <numerusform>Solo %n macchina ha un disco dati per Longhorn, quindi i volumi restano degradati</numerusform>
            <numerusform>Solo %n macchine hanno un disco dati per Longhorn, quindi i volumi restano degradati</numerusform>
        </translation>
    </message>
    <message>
        <source>Add host %2 and place %1 there</source>
        <translation>Aggiungi l&apos;host %2 e colloca lì %1</translation>
    </message>
    <message>
        <source>Add network %2 and connect %1</source>
        <translation>Aggiungi la rete %2 e collega %1</translation>
    </message>
    <message>
        <source>Connect %1 to %2</source>
        <translation>Collega %1 a %2</translation>
    </message>
    <message>
        <source>Add data disks for Longhorn</source>
        <translation>Aggiungi dischi dati per Longhorn</translation>
    </message>
    <message>
        <source>“gitops.workloads” needs Flux; write its version as versions.flux</source>
        <translation>“gitops.workloads” richiede Flux; scrivine la versione come versions.flux</translation>
    </message>
    <message>
        <source>“cni: cilium” needs a version; write it as versions.cilium</source>
        <translation>“cni: cilium” richiede una versione; scrivila come versions.cilium</translation>
    </message>
    <message>
        <source>“components.longhorn” needs a version; write it as versions.longhorn</source>
        <translation>“components.longhorn” richiede una versione; scrivila come versions.longhorn</translation>
    </message>
    <message>
        <source>The text is not UTF-8 here; save the file in UTF-8</source>
        <translation>Qui il testo non è UTF-8; salva il file in UTF-8</translation>
    </message>
    <message>
        <source>There is a control character here; remove it</source>
        <translation>Qui c&apos;è un carattere di controllo; eliminalo</translation>
    </message>
    <message>
        <source>There is a lone carriage return here; end lines with a line feed</source>
        <translation>Qui c&apos;è un carattere CR isolato; termina le righe con LF</translation>
    </message>
    <message>
        <source>“%1” is not a path; write keys with dots between them, for example groups.worker.count</source>
        <translation>“%1” non è un percorso; scrivi le chiavi separate da punti, per esempio groups.worker.count</translation>
    </message>
    <message>
        <source>A key is missing here; write one before the colon</source>
        <translation>Qui manca una chiave; scrivine una prima dei due punti</translation>
    </message>
    <message>
        <source>An alias cannot be a key; write the key itself</source>
        <translation>Un alias non può essere una chiave; scrivi la chiave stessa</translation>
    </message>
    <message>
        <source>Merging with “&lt;&lt;” is not supported; write the keys out</source>
        <translation>L&apos;unione con “&lt;&lt;” non è supportata; scrivi le chiavi per esteso</translation>
    </message>
    <message numerus="yes">
        <source>This is nested deeper than %n level(s); flatten it</source>
        <translation>
            <numerusform>L&apos;annidamento qui supera %n livello; appiattiscilo</numerusform>
            <numerusform>L&apos;annidamento qui supera %n livelli; appiattiscilo</numerusform>
        </translation>
    </message>
    <message>
        <source>This is not valid YAML: %1</source>
        <translation>Questo non è YAML valido: %1</translation>
    </message>
    <message>
        <source>The text is larger than 16 MiB; split it</source>
        <translation>Il testo supera 16 MiB; dividilo</translation>
    </message>
    <message>
        <source>There is a second document in the text; remove the line “---” and what follows it</source>
        <translation>Nel testo c&apos;è un secondo documento; elimina la riga “---” e quanto la segue</translation>
    </message>
    <message>
        <source>VM %1 (%2) cannot be adopted: %3</source>
        <translation>La VM %1 (%2) non può essere adottata: %3</translation>
    </message>
    <message>
        <source>the castle has no machine “%1”; it has %2</source>
        <translation>il castello non ha una macchina “%1”; ha %2</translation>
    </message>
    <message>
        <source>none</source>
        <comment>a disk</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a finding and its remedy</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>the provider is not ready for this castle; nothing was done:
%1</source>
        <translation>il provider non è pronto per questo castello; non è stato fatto nulla:
%1</translation>
    </message>
    <message>
        <source>%1 is protected; set metadata.protected to false first</source>
        <translation>%1 è protetto; imposta prima metadata.protected su false</translation>
    </message>
    <message>
        <source>etcd cannot be backed up into the folder %1; check who owns it, its permissions and whether its disk is full or mounted read-only</source>
        <translation>impossibile salvare il backup di etcd nella cartella %1; controlla proprietario e permessi, e se il disco è pieno o montato in sola lettura</translation>
    </message>
    <message>
        <source>the snapshot %1 cannot be read</source>
        <translation>impossibile leggere lo snapshot %1</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>annullato</translation>
    </message>
    <message>
        <source>%1 did not accept the snapshot; run this again</source>
        <translation>%1 non ha accettato lo snapshot; esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>%1 cannot be written; check its permissions and the free space</source>
        <translation>impossibile scrivere %1; controlla i permessi e lo spazio libero</translation>
    </message>
    <message>
        <source>%1 has no certificate yet: %2</source>
        <translation>%1 non ha ancora un certificato: %2</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>e %n altro</numerusform>
            <numerusform>e altri %n</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is no longer in Git</source>
        <translation>%1 non è più in Git</translation>
    </message>
    <message>
        <source>Flux manages nothing on this cluster; deploy the castle first</source>
        <translation>Flux non gestisce nulla su questo cluster; fai prima il deploy del castello</translation>
    </message>
    <message>
        <source>Suspended</source>
        <translation>Sospeso</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>riga %1: %2</translation>
    </message>
    <message>
        <source>the workloads repository could not be read: %1</source>
        <translation>non è stato possibile leggere il repository dei workload: %1</translation>
    </message>
    <message>
        <source>Flux could not be checked: %1</source>
        <translation>impossibile verificare Flux: %1</translation>
    </message>
    <message>
        <source>no volume</source>
        <translation>nessun volume</translation>
    </message>
    <message>
        <source>the load balancers</source>
        <translation>i load balancer</translation>
    </message>
    <message>
        <source>the Image Factory does not build Talos %1</source>
        <translation>la Image Factory non offre Talos %1</translation>
    </message>
    <message>
        <source>try again later</source>
        <translation>riprova più tardi</translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets</source>
        <translation>il castello non indica alcun operatore che possa leggerne i segreti</translation>
    </message>
    <message>
        <source>Flux cannot read a file of the workloads repository; correct it, push it, and deploy again</source>
        <translation>Flux non riesce a leggere un file del repository dei workload; correggilo, fai push e ripeti il deploy</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) changed in %1</source>
        <translation>
            <numerusform>%n file modificato in %1</numerusform>
            <numerusform>%n file modificati in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not in the castle any more; plan again</source>
        <translation>%1 non è più nel castello; rifai il piano</translation>
    </message>
    <message>
        <source>the address of %1 is not known; plan again</source>
        <translation>l&apos;indirizzo di %1 non è noto; rifai il piano</translation>
    </message>
    <message>
        <source>the run finished, but the cluster does not match the castle; see the plan above and deploy again</source>
        <translation>l&apos;esecuzione è terminata, ma il cluster non corrisponde al castello; vedi il piano qui sopra e ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 cannot be reached; check the address and this computer&apos;s network</source>
        <translation>%1 non è raggiungibile; controlla l’indirizzo e la rete di questo computer</translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation>Impossibile leggere %1.</translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation>Impossibile scrivere %1.</translation>
    </message>
    <message>
        <source>%1 cannot be written; is the disk full?</source>
        <translation>Impossibile scrivere %1; il disco è pieno?</translation>
    </message>
    <message>
        <source>The request to %1 was cancelled.</source>
        <translation>La richiesta a %1 è stata annullata.</translation>
    </message>
    <message>
        <source>%1 shows a certificate that this computer does not trust. If it is your server, set its fingerprint to %2 after comparing it with the one that the server itself shows.</source>
        <translation>%1 mostra un certificato che questo computer non considera attendibile. Se il server è il tuo, impostane l&apos;impronta a %2 dopo averla confrontata con quella mostrata dal server stesso.</translation>
    </message>
    <message>
        <source>The image factory %1 refuses the schematic; check the system extensions and kernel arguments.</source>
        <translation>L&apos;Image Factory %1 rifiuta lo schematic; controlla le estensioni di sistema e gli argomenti del kernel.</translation>
    </message>
    <message>
        <source>The image factory %1 did not register the schematic; try again later.</source>
        <translation>L&apos;Image Factory %1 non ha registrato lo schematic; riprova più tardi.</translation>
    </message>
    <message>
        <source>The kubeconfig cannot be used: “%1” is missing or wrong; fetch it again from a control plane.</source>
        <translation>Il kubeconfig non è utilizzabile: “%1” manca o è errato; scaricalo di nuovo da un control plane.</translation>
    </message>
    <message>
        <source>line %1</source>
        <translation>riga %1</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready yet; wait and try again.</source>
        <translation>L&apos;API Kubernetes su %1 non è ancora pronta; attendi e riprova.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not allow this; fetch a new kubeconfig.</source>
        <translation>L&apos;API Kubernetes su %1 non lo consente; scarica un nuovo kubeconfig.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not have this object.</source>
        <translation>L&apos;API Kubernetes su %1 non ha questo oggetto.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not accept this request.</source>
        <translation>L&apos;API Kubernetes su %1 non accetta questa richiesta.</translation>
    </message>
    <message>
        <source>Proxmox refused a value: %1</source>
        <translation>Proxmox ha rifiutato un valore: %1</translation>
    </message>
    <message>
        <source>The token was refused by %1; check that it is complete (USER@REALM!ID=SECRET), exists and has not expired.</source>
        <translation>Il token è stato rifiutato da %1; controlla che sia completo (USER@REALM!ID=SECRET), che esista e che non sia scaduto.</translation>
    </message>
    <message>
        <source>%1 refused the login; check user name, realm (root@pam, name@pve) and password, and the code if one was asked for.</source>
        <translation>%1 ha rifiutato l&apos;accesso; controlla nome utente, realm (root@pam, nome@pve) e password, e il codice se è stato chiesto.</translation>
    </message>
    <message>
        <source>The login to %1 was cancelled.</source>
        <translation>L&apos;accesso a %1 è stato annullato.</translation>
    </message>
    <message>
        <source>The login to %1 took too long; try again.</source>
        <translation>L&apos;accesso a %1 ha richiesto troppo tempo; riprova.</translation>
    </message>
    <message>
        <source>VM %1 on %2</source>
        <translation>VM %1 su %2</translation>
    </message>
    <message>
        <source>creates VM %1</source>
        <translation>crea la VM %1</translation>
    </message>
    <message>
        <source>clones VM %1</source>
        <translation>clona la VM %1</translation>
    </message>
    <message>
        <source>starts VM %1</source>
        <translation>avvia la VM %1</translation>
    </message>
    <message>
        <source>stops VM %1</source>
        <translation>ferma la VM %1</translation>
    </message>
    <message>
        <source>shuts VM %1 down</source>
        <translation>spegne la VM %1</translation>
    </message>
    <message>
        <source>restarts VM %1</source>
        <translation>riavvia la VM %1</translation>
    </message>
    <message>
        <source>destroys VM %1</source>
        <translation>distrugge la VM %1</translation>
    </message>
    <message>
        <source>moves VM %1 to another host</source>
        <translation>sposta la VM %1 su un altro host</translation>
    </message>
    <message>
        <source>takes a snapshot of VM %1</source>
        <translation>crea uno snapshot della VM %1</translation>
    </message>
    <message>
        <source>grows a disk of VM %1</source>
        <translation>ingrandisce un disco della VM %1</translation>
    </message>
    <message>
        <source>backs VM %1 up</source>
        <translation>fa il backup della VM %1</translation>
    </message>
    <message>
        <source>downloads %1</source>
        <translation>scarica %1</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>impossibile scrivere %1</translation>
    </message>
    <message>
        <source>VM %1 in the pool %2</source>
        <translation>VM %1 nel pool %2</translation>
    </message>
    <message>
        <source>the host %1 has no storage %2</source>
        <translation>l&apos;host %1 non ha uno storage %2</translation>
    </message>
    <message>
        <source>the storage %1 is not active on %2</source>
        <translation>lo storage %1 non è attivo su %2</translation>
    </message>
    <message>
        <source>the processor of %1 lacks %2</source>
        <translation>al processore di %1 manca %2</translation>
    </message>
    <message>
        <source>Talos needs x86-64-v2; place the machines on a host with a newer processor, or, when this host is a VM itself, give it the CPU type “host”</source>
        <translation>Talos richiede x86-64-v2; metti le macchine su un host con un processore più recente o, se questo host è a sua volta una VM, assegnale il tipo di CPU “host”</translation>
    </message>
    <message numerus="yes">
        <source>the clock of %1 is %n second(s) ahead of this computer&apos;s</source>
        <translation>
            <numerusform>l’orologio di %1 è %n secondo avanti rispetto a questo computer</numerusform>
            <numerusform>l’orologio di %1 è %n secondi avanti rispetto a questo computer</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of %1 is %n second(s) behind this computer&apos;s</source>
        <translation>
            <numerusform>l’orologio di %1 è %n secondo indietro rispetto a questo computer</numerusform>
            <numerusform>l’orologio di %1 è %n secondi indietro rispetto a questo computer</numerusform>
        </translation>
    </message>
    <message>
        <source>the host %1 is not online</source>
        <translation>l&apos;host %1 non è online</translation>
    </message>
    <message>
        <source>the host %1 has no bridge %2</source>
        <translation>l’host %1 non ha un bridge %2</translation>
    </message>
    <message>
        <source>the template %1 on %2 has no disk</source>
        <translation>il template %1 su %2 non ha dischi</translation>
    </message>
    <message numerus="yes">
        <source>%n template(s) on %1 are called %2</source>
        <translation>
            <numerusform>%n template su %1 si chiama %2</numerusform>
            <numerusform>%n template su %1 si chiamano %2</numerusform>
        </translation>
    </message>
    <message>
        <source>another run of this castle is in progress since %1 (process %2); wait for it, or end it</source>
        <translation>un&apos;altra esecuzione di questo castello è in corso dal %1 (processo %2); attendine la fine o terminala</translation>
    </message>
    <message>
        <source>this is a private age identity; give the public recipient, which begins with age1</source>
        <translation>questa è un&apos;identità age privata; indica il destinatario pubblico, che inizia con age1</translation>
    </message>
    <message>
        <source>hardware recipients (%1…) are not supported; use an X25519 recipient (age1…)</source>
        <translation>i destinatari hardware (%1…) non sono supportati; usa un destinatario X25519 (age1…)</translation>
    </message>
    <message>
        <source>recipients of the age plugin %1 are not supported; use an X25519 recipient (age1…)</source>
        <translation>i destinatari del plugin age %1 non sono supportati; usa un destinatario X25519 (age1…)</translation>
    </message>
    <message>
        <source>“%1” is not an age recipient; copy the whole line that begins with age1</source>
        <translation>“%1” non è un destinatario age; copia l&apos;intera riga che inizia con age1</translation>
    </message>
    <message>
        <source>identities of age plugins are not supported; use an X25519 identity</source>
        <translation>le identità dei plugin age non sono supportate; usa un&apos;identità X25519</translation>
    </message>
    <message>
        <source>this is a public age recipient; give the identity, which begins with AGE-SECRET-KEY-1</source>
        <translation>questo è un destinatario age pubblico; indica l&apos;identità, che inizia con AGE-SECRET-KEY-1</translation>
    </message>
    <message>
        <source>this is not an age identity; copy the whole line that begins with AGE-SECRET-KEY-1</source>
        <translation>questa non è un&apos;identità age; copia l&apos;intera riga che inizia con AGE-SECRET-KEY-1</translation>
    </message>
    <message>
        <source>line %1 of the age keys</source>
        <translation>riga %1 delle chiavi age</translation>
    </message>
    <message>
        <source>there is no age identity in the text; give a line that begins with AGE-SECRET-KEY-1</source>
        <translation>il testo non contiene identità age; indica una riga che inizia con AGE-SECRET-KEY-1</translation>
    </message>
    <message>
        <source>the file %1 cannot be read; check who owns it and its permissions</source>
        <translation>impossibile leggere il file %1; controllane proprietario e permessi</translation>
    </message>
    <message>
        <source>the file %1 cannot be written; check who owns its folder and the permissions</source>
        <translation>impossibile scrivere il file %1; controlla proprietario e permessi della sua cartella</translation>
    </message>
    <message>
        <source>the system keychain</source>
        <translation>il portachiavi di sistema</translation>
    </message>
    <message>
        <source>the passphrase file %1</source>
        <translation>il file protetto da passphrase %1</translation>
    </message>
    <message>
        <source>the Talos secrets bundle cannot be used: %1: %2; restore the file from Git or a backup</source>
        <translation>il bundle dei segreti Talos non è utilizzabile: %1: %2; ripristina il file da Git o da un backup</translation>
    </message>
    <message>
        <source>this is not a token of the form abcdef.0123456789abcdef</source>
        <translation>questo non è un token della forma abcdef.0123456789abcdef</translation>
    </message>
    <message>
        <source>there must be exactly one of secretboxencryptionsecret and aescbcencryptionsecret</source>
        <translation>deve esserci esattamente uno tra secretboxencryptionsecret e aescbcencryptionsecret</translation>
    </message>
    <message>
        <source>line %1 of the Talos secrets bundle is not YAML</source>
        <translation>la riga %1 del bundle dei segreti Talos non è YAML</translation>
    </message>
    <message>
        <source>the file has no age recipient; add one with sops updatekeys</source>
        <translation>il file non ha destinatari age; aggiungine uno con sops updatekeys</translation>
    </message>
    <message>
        <source>line %1 of the SOPS file is not YAML, or begins a second document</source>
        <translation>la riga %1 del file SOPS non è YAML, o inizia un secondo documento</translation>
    </message>
    <message>
        <source>line %1 of the SOPS file has no “=”</source>
        <translation>la riga %1 del file SOPS non ha “=”</translation>
    </message>
    <message>
        <source>the SOPS file has more than one rule about what is encrypted; keep one</source>
        <translation>il file SOPS ha più di una regola su che cosa viene cifrato; tienine una</translation>
    </message>
    <message>
        <source>the SOPS file&apos;s key is shared among key groups (key_groups), which is not supported; use one group</source>
        <translation>la chiave del file SOPS è divisa tra gruppi di chiavi (key_groups), cosa non supportata; usa un solo gruppo</translation>
    </message>
    <message>
        <source>the SOPS file selects by comments (%1), which is not supported; use encrypted_regex</source>
        <translation>il file SOPS seleziona in base ai commenti (%1), cosa non supportata; usa encrypted_regex</translation>
    </message>
    <message>
        <source>the file is not encrypted with SOPS: it has no mapping “sops”</source>
        <translation>il file non è cifrato con SOPS: non ha la mappa “sops”</translation>
    </message>
    <message>
        <source>%1 has no etcd data.</source>
        <translation>%1 non ha dati di etcd.</translation>
    </message>
    <message>
        <source>The call to %1 was cancelled.</source>
        <translation>La chiamata a %1 è stata annullata.</translation>
    </message>
    <message>
        <source>%1 took too long; try again.</source>
        <translation>%1 ha impiegato troppo tempo; riprova.</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>%1 that machines run on.</source>
        <translation>%1 su cui girano le macchine.</translation>
    </message>
    <message>
        <source>Control planes</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Three machines that run Kubernetes itself; the cluster survives losing one.</source>
        <translation>Tre macchine che eseguono Kubernetes stesso; il cluster tollera la perdita di una.</translation>
    </message>
    <message>
        <source>Workers</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>Machines that run your applications. Change how many they are at any time.</source>
        <translation>Macchine che eseguono le applicazioni. Il loro numero si può cambiare in qualsiasi momento.</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Rete</translation>
    </message>
    <message>
        <source>Longhorn</source>
        <translation>Longhorn</translation>
    </message>
    <message>
        <source>Storage that replicates every volume across several machines.</source>
        <translation>Storage che replica ogni volume su più macchine.</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load balancer</translation>
    </message>
    <message>
        <source>Ingress</source>
        <translation>Ingress</translation>
    </message>
    <message>
        <source>Traefik: routes host names to applications.</source>
        <translation>Traefik: instrada i nomi host verso le applicazioni.</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Certificati</translation>
    </message>
    <message>
        <source>cert-manager: gets certificates from Let&apos;s Encrypt and renews them.</source>
        <translation>cert-manager: ottiene i certificati da Let&apos;s Encrypt e li rinnova.</translation>
    </message>
    <message>
        <source>Flux</source>
        <translation>Flux</translation>
    </message>
    <message>
        <source>Keeps the cluster in sync with your Git repo.</source>
        <translation>Mantiene il cluster allineato al tuo repository Git.</translation>
    </message>
    <message>
        <source>Repository</source>
        <translation>Repository</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Applicazione</translation>
    </message>
    <message>
        <source>Your own app from an image: a blog, a shop.</source>
        <translation>Una tua app da un’immagine: un blog, un negozio.</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>how many machines are in a state: 3 running</comment>
        <translation>%2: %1</translation>
    </message>
    <message>
        <source>%1: this castle requests %2. The host&apos;s capacity is not known yet; Plan or Refresh reads it.</source>
        <translation>%1: questo castello richiede %2. Le risorse dell&apos;host non sono ancora note; le rilevano Pianifica o Aggiorna.</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>capacity of a host: 12 of 24</comment>
        <translation>%1 di %2</translation>
    </message>
    <message>
        <source>%L1 GiB</source>
        <translation>%L1 GiB</translation>
    </message>
    <message>
        <source>%L1 MiB</source>
        <translation>%L1 MiB</translation>
    </message>
    <message>
        <source>cores</source>
        <comment>capacity of a host</comment>
        <translation>core</translation>
    </message>
    <message>
        <source>memory</source>
        <comment>capacity of a host</comment>
        <translation>memoria</translation>
    </message>
    <message>
        <source>disk</source>
        <comment>capacity of a host</comment>
        <translation>disco</translation>
    </message>
    <message>
        <source>Not placed</source>
        <translation>Non collocate</translation>
    </message>
    <message>
        <source>Drag these onto a host</source>
        <translation>Trascinale su un host</translation>
    </message>
    <message>
        <source>on host %1</source>
        <translation>sull&apos;host %1</translation>
    </message>
    <message>
        <source>on no host</source>
        <translation>su nessun host</translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>collegata a %1</translation>
    </message>
    <message>
        <source>Group</source>
        <translation>Gruppo</translation>
    </message>
    <message>
        <source>no longer in the castle</source>
        <translation>non più nel castello</translation>
    </message>
    <message>
        <source>VM %1</source>
        <translation>VM %1</translation>
    </message>
    <message>
        <source>no network</source>
        <translation>nessuna rete</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>kind and name of an item</comment>
        <translation>%1 %2</translation>
    </message>
    <message numerus="yes">
        <source>%Ln machine(s)</source>
        <translation>
            <numerusform>%Ln macchina</numerusform>
            <numerusform>%Ln macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>gateway %1</source>
        <translation>gateway %1</translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation>Endpoint</translation>
    </message>
    <message numerus="yes">
        <source>%Ln replica(s)</source>
        <translation>
            <numerusform>%Ln replica</numerusform>
            <numerusform>%Ln repliche</numerusform>
        </translation>
    </message>
    <message>
        <source>workloads</source>
        <translation>workload</translation>
    </message>
    <message>
        <source>infrastructure</source>
        <translation>infrastruttura</translation>
    </message>
    <message>
        <source>not deployed</source>
        <comment>state of a machine</comment>
        <translation>senza deploy</translation>
    </message>
    <message>
        <source>to be created</source>
        <comment>state of a machine</comment>
        <translation>da creare</translation>
    </message>
    <message>
        <source>to be changed</source>
        <comment>state of a machine</comment>
        <translation>da modificare</translation>
    </message>
    <message>
        <source>to be destroyed</source>
        <comment>state of a machine</comment>
        <translation>da distruggere</translation>
    </message>
    <message>
        <source>in progress</source>
        <comment>state of a machine</comment>
        <translation>in corso</translation>
    </message>
    <message>
        <source>not ready</source>
        <comment>state of a machine</comment>
        <translation>non pronta</translation>
    </message>
    <message>
        <source>running</source>
        <comment>state of a machine</comment>
        <translation>in funzione</translation>
    </message>
    <message>
        <source>drifted</source>
        <comment>state of a machine</comment>
        <translation>divergente</translation>
    </message>
    <message>
        <source>failed</source>
        <comment>state of a machine</comment>
        <translation>in errore</translation>
    </message>
    <message>
        <source>stopped</source>
        <comment>state of a machine</comment>
        <translation>ferma</translation>
    </message>
    <message>
        <source>destroyed</source>
        <comment>state of a machine</comment>
        <translation>distrutta</translation>
    </message>
    <message>
        <source>%1. Usage: %2</source>
        <translation>%1. Uso: %2</translation>
    </message>
    <message>
        <source>wrong number of arguments</source>
        <translation>numero di argomenti errato</translation>
    </message>
    <message>
        <source>--speed takes a number from 1 to 1000</source>
        <translation>--speed richiede un numero da 1 a 1000</translation>
    </message>
    <message>
        <source>--role takes one of %1</source>
        <translation>--role accetta uno di %1</translation>
    </message>
    <message>
        <source>--hours takes a number from 1 to 87600</source>
        <translation>--hours accetta un numero da 1 a 87600</translation>
    </message>
    <message>
        <source>error</source>
        <comment>severity of a rule</comment>
        <translation>errore</translation>
    </message>
    <message>
        <source>warning</source>
        <comment>severity of a rule</comment>
        <translation>avviso</translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minuto</numerusform>
            <numerusform>%n minuti</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hour(s)</source>
        <translation>
            <numerusform>%n ora</numerusform>
            <numerusform>%n ore</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n giorno</numerusform>
            <numerusform>%n giorni</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 runs pods: Longhorn replicas on its system disk are lost. A volume with no other replica is lost too.</source>
        <translation>%1 esegue pod: le repliche di Longhorn sul suo disco di sistema vanno perse. Se un volume non ne ha altre, è perso anche il volume.</translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
        <translation>Snapshot di etcd salvato in %1 (%2).</translation>
    </message>
    <message>
        <source>Type the castle&apos;s name to go ahead:</source>
        <translation>Scrivi il nome del castello per procedere:</translation>
    </message>
    <message>
        <source>%1 has no workloads repository; set versions.flux and gitops.workloads.remote</source>
        <translation>%1 non ha un repository dei workload; imposta versions.flux e gitops.workloads.remote</translation>
    </message>
    <message>
        <source>in sync</source>
        <translation>allineato</translation>
    </message>
    <message numerus="yes">
        <source>Wrote %1 with %n machine(s).</source>
        <translation>
            <numerusform>Scritto %1 con %n macchina.</numerusform>
            <numerusform>Scritto %1 con %n macchine.</numerusform>
        </translation>
    </message>
    <message>
        <source>running</source>
        <translation>in esecuzione</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>ferma</translation>
    </message>
    <message>
        <source>The lab is empty.</source>
        <translation>Il lab è vuoto.</translation>
    </message>
    <message>
        <source>VM %1 is a clone of VM %2.</source>
        <translation>La VM %1 è un clone della VM %2.</translation>
    </message>
    <message>
        <source>%1 has errors; nothing was done</source>
        <translation>%1 contiene errori; non è stato fatto nulla</translation>
    </message>
    <message>
        <source>Everything on these machines will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation>Tutto ciò che è su queste macchine andrà perso. Scrivi il nome del castello per procedere:</translation>
    </message>
    <message>
        <source>Go ahead? Type yes:</source>
        <translation>Procedere? Scrivi yes:</translation>
    </message>
    <message>
        <source>warning: %1: %2</source>
        <translation>avviso: %1: %2</translation>
    </message>
    <message>
        <source>Stopped. Steps done: %1; remaining: %2. Run the same command again to resume.</source>
        <translation>Interrotto. Passi eseguiti: %1; rimasti: %2. Ripeti lo stesso comando per riprendere.</translation>
    </message>
    <message>
        <source>Not finished. Steps done: %1; remaining: %2. Fix the cause and run the same command again to resume.</source>
        <translation>Non completato. Passi eseguiti: %1; rimasti: %2. Risolvi la causa e ripeti lo stesso comando per riprendere.</translation>
    </message>
    <message>
        <source>%1 (was %2)</source>
        <translation>%1 (era %2)</translation>
    </message>
    <message numerus="yes">
        <source>  Git: %n file(s) of the workloads repository</source>
        <translation>
            <numerusform>  Git: %n file del repository dei workload</numerusform>
            <numerusform>  Git: %n file del repository dei workload</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>        and %n more</source>
        <translation>
            <numerusform>        e %n altro</numerusform>
            <numerusform>        e altri %n</numerusform>
        </translation>
    </message>
    <message>
        <source>  Flux reconciles: %1</source>
        <translation>  Flux riconcilia: %1</translation>
    </message>
    <message>
        <source>Nothing to destroy.</source>
        <translation>Nulla da distruggere.</translation>
    </message>
    <message>
        <source>note: %1</source>
        <translation>nota: %1</translation>
    </message>
    <message>
        <source>not created</source>
        <translation>non creata</translation>
    </message>
    <message>
        <source>joining</source>
        <translation>in ingresso</translation>
    </message>
    <message>
        <source>not Ready</source>
        <translation>non Ready</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Ready</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>not in the castle</source>
        <translation>non è nel castello</translation>
    </message>
    <message>
        <source>Flux: %1</source>
        <translation>Flux: %1</translation>
    </message>
    <message>
        <source>ready</source>
        <comment>a part that Flux brings about</comment>
        <translation>pronto</translation>
    </message>
    <message>
        <source>%1 on %2: %3 of %4 machines Ready</source>
        <translation>%1 su %2: %3 macchine su %4 Ready</translation>
    </message>
    <message>
        <source>the lab (simulated)</source>
        <translation>lab (simulato)</translation>
    </message>
    <message>
        <source>%1 · ready</source>
        <translation>%1 · pronta</translation>
    </message>
    <message>
        <source>%1 · not ready yet</source>
        <translation>%1 · non ancora pronta</translation>
    </message>
    <message>
        <source>%1 · running</source>
        <translation>%1 · in esecuzione</translation>
    </message>
    <message>
        <source>%1 · switched off</source>
        <translation>%1 · spenta</translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <comment>what a provider is at, and a time</comment>
        <translation>%1, dalle %2</translation>
    </message>
    <message>
        <source>Provider task</source>
        <translation>Task del provider</translation>
    </message>
    <message>
        <source>Cluster patches</source>
        <translation>Patch del cluster</translation>
    </message>
    <message>
        <source>Group patches</source>
        <translation>Patch del gruppo</translation>
    </message>
    <message>
        <source>Machine patches</source>
        <translation>Patch della macchina</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Ruolo</translation>
    </message>
    <message>
        <source>Address, %1</source>
        <translation>Indirizzo, %1</translation>
    </message>
    <message>
        <source>MAC, %1</source>
        <translation>MAC, %1</translation>
    </message>
    <message>
        <source>VM</source>
        <translation>VM</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>ancora nessuna</translation>
    </message>
    <message>
        <source>Talos</source>
        <translation>Talos</translation>
    </message>
    <message>
        <source>Drift</source>
        <translation>Drift</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Macchine</translation>
    </message>
    <message>
        <source>%1 of %2 in use</source>
        <translation>%1 di %2 in uso</translation>
    </message>
    <message>
        <source>Cores</source>
        <translation>Core</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Disco</translation>
    </message>
    <message>
        <source>Flux state</source>
        <translation>Stato di Flux</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nome</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a field and the network or disk that it is of</comment>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>group %1</source>
        <translation>gruppo %1</translation>
    </message>
    <message>
        <source>Provider %1</source>
        <translation>Provider %1</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versione</translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n elemento</numerusform>
            <numerusform>%n elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>Selection</source>
        <translation>Selezione</translation>
    </message>
    <message>
        <source>Items of different kinds have no fields in common.</source>
        <translation>Elementi di tipo diverso non hanno campi in comune.</translation>
    </message>
    <message>
        <source>%1 ×%2</source>
        <comment>a group and how many machines it has</comment>
        <translation>%1 ×%2</translation>
    </message>
    <message>
        <source>VIP</source>
        <comment>shared address of the control planes</comment>
        <translation>VIP</translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s)</source>
        <translation>
            <numerusform>%n replica</numerusform>
            <numerusform>%n repliche</numerusform>
        </translation>
    </message>
    <message>
        <source>Castle %1</source>
        <translation>Castello %1</translation>
    </message>
    <message>
        <source>Host %1</source>
        <translation>Host %1</translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation>Gruppo %1</translation>
    </message>
    <message>
        <source>Control plane %1</source>
        <translation>Control plane %1</translation>
    </message>
    <message>
        <source>Worker %1</source>
        <translation>Worker %1</translation>
    </message>
    <message>
        <source>Network %1</source>
        <translation>Rete %1</translation>
    </message>
    <message>
        <source>Repository %1</source>
        <translation>Repository %1</translation>
    </message>
    <message>
        <source>Application %1</source>
        <translation>Applicazione %1</translation>
    </message>
    <message>
        <source>has errors</source>
        <translation>contiene errori</translation>
    </message>
    <message>
        <source>has warnings</source>
        <translation>contiene avvisi</translation>
    </message>
    <message>
        <source>has hints</source>
        <translation>contiene suggerimenti</translation>
    </message>
    <message>
        <source>create</source>
        <comment>action of a plan</comment>
        <translation>creare</translation>
    </message>
    <message>
        <source>change</source>
        <comment>action of a plan</comment>
        <translation>modificare</translation>
    </message>
    <message>
        <source>replace</source>
        <comment>action of a plan</comment>
        <translation>sostituire</translation>
    </message>
    <message>
        <source>destroy</source>
        <comment>action of a plan</comment>
        <translation>distruggere</translation>
    </message>
    <message>
        <source>no change</source>
        <comment>action of a plan</comment>
        <translation>nessuna modifica</translation>
    </message>
    <message>
        <source>data disk %1</source>
        <translation>disco dati %1</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>era %1</translation>
    </message>
    <message>
        <source>%1 on %2, %3 cores, %4</source>
        <translation>%1 su %2, %3 core, %4</translation>
    </message>
    <message>
        <source>VM %1 · %2</source>
        <translation>VM %1 · %2</translation>
    </message>
    <message>
        <source>lost forever</source>
        <comment>data in the plan</comment>
        <translation>perso per sempre</translation>
    </message>
    <message>
        <source>new</source>
        <comment>file of a repository</comment>
        <translation>nuovo</translation>
    </message>
    <message>
        <source>changed</source>
        <comment>file of a repository</comment>
        <translation>modificato</translation>
    </message>
    <message>
        <source>deleted</source>
        <comment>file of a repository</comment>
        <translation>eliminato</translation>
    </message>
    <message>
        <source>workloads repository</source>
        <translation>repository dei workload</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) in Git</source>
        <translation>
            <numerusform>%n file in Git</numerusform>
            <numerusform>%n file in Git</numerusform>
        </translation>
    </message>
    <message>
        <source>secrets of %1</source>
        <translation>segreti di %1</translation>
    </message>
    <message>
        <source>Talos image</source>
        <translation>immagine Talos</translation>
    </message>
    <message>
        <source>Kubernetes cluster</source>
        <translation>cluster Kubernetes</translation>
    </message>
    <message>
        <source>runs on the cluster and keeps it in sync with Git</source>
        <translation>gira sul cluster e lo mantiene allineato a Git</translation>
    </message>
    <message numerus="yes">
        <source>%n machine(s)</source>
        <translation>
            <numerusform>%n macchina</numerusform>
            <numerusform>%n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>note</source>
        <comment>line of a plan</comment>
        <translation>nota</translation>
    </message>
    <message>
        <source>The castle was never saved, so there is nothing on disk to compare with. Save it first.</source>
        <translation>Il castello non è mai stato salvato, quindi su disco non c&apos;è nulla con cui confrontarlo. Salvalo prima.</translation>
    </message>
    <message>
        <source>%1 is encrypted, so it cannot be compared here.</source>
        <translation>%1 è cifrato, quindi qui non si può confrontare.</translation>
    </message>
    <message>
        <source>Change a running cluster&apos;s address?</source>
        <translation>Cambiare indirizzo a un cluster in esecuzione?</translation>
    </message>
    <message>
        <source>waiting</source>
        <comment>state of a step</comment>
        <translation>in attesa</translation>
    </message>
    <message>
        <source>running</source>
        <comment>state of a step</comment>
        <translation>in corso</translation>
    </message>
    <message>
        <source>done</source>
        <comment>state of a step</comment>
        <translation>fatto</translation>
    </message>
    <message>
        <source>failed</source>
        <comment>state of a step</comment>
        <translation>fallito</translation>
    </message>
    <message>
        <source>cancelled</source>
        <comment>state of a step</comment>
        <translation>annullato</translation>
    </message>
    <message>
        <source>skipped: an earlier step failed</source>
        <comment>state of a step</comment>
        <translation>saltato: un passo precedente è fallito</translation>
    </message>
    <message>
        <source>skipped: the run was stopping</source>
        <comment>state of a step</comment>
        <translation>saltato: l&apos;esecuzione si stava arrestando</translation>
    </message>
    <message>
        <source>Select a machine or a host first</source>
        <translation>Seleziona prima una macchina o un host</translation>
    </message>
    <message>
        <source>Open &amp;in the browser</source>
        <translation>Apr&amp;i nel browser</translation>
    </message>
    <message>
        <source>No browser could be opened here. The address is:</source>
        <translation>Qui non è stato possibile aprire un browser. L&apos;indirizzo è:</translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3: %4 cores, %5, disks %6</source>
        <translation>VM %1 (%2) su %3: %4 core, %5, dischi %6</translation>
    </message>
    <message>
        <source>in use by this castle</source>
        <translation>in uso in questo castello</translation>
    </message>
    <message>
        <source>  certificate %1
  signed by %2, valid until %3</source>
        <translation>  certificato %1
  firmato da %2, valido fino al %3</translation>
    </message>
    <message numerus="yes">
        <source>  Proxmox VE %1, %n host(s), as %2</source>
        <translation>
            <numerusform>  Proxmox VE %1, %n host, come %2</numerusform>
            <numerusform>  Proxmox VE %1, %n host, come %2</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no entry “%1” in %2 yet: enter the token&apos;s secret.</source>
        <translation>Non c&apos;è ancora una voce “%1” in %2: inserisci il segreto del token.</translation>
    </message>
    <message>
        <source>&amp;Connect to Proxmox VE…</source>
        <translation>&amp;Connetti a Proxmox VE…</translation>
    </message>
    <message>
        <source>Connect to Pro&amp;xmox VE…</source>
        <translation>Connetti a Pro&amp;xmox VE…</translation>
    </message>
    <message>
        <source>Open &amp;in Proxmox</source>
        <translation>Apri &amp;in Proxmox</translation>
    </message>
    <message>
        <source>%1 is destroyed: no VM, disk or other resource is left.</source>
        <translation>%1 è stato distrutto: non resta nessuna VM, nessun disco né altra risorsa.</translation>
    </message>
    <message numerus="yes">
        <source>%1 is deployed: %n machine(s) are ready.</source>
        <translation>
            <numerusform>Deploy di %1 completato: %n macchina è pronta.</numerusform>
            <numerusform>Deploy di %1 completato: tutte le %n macchine sono pronte.</numerusform>
        </translation>
    </message>
    <message>
        <source>This was a rehearsal: nothing left this computer.</source>
        <translation>Questa era una prova: nulla è uscito da questo computer.</translation>
    </message>
    <message>
        <source>Plan again: the new plan says what is still to do.</source>
        <translation>Pianifica di nuovo: il nuovo piano dice che cosa resta da fare.</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) remain.</source>
        <translation>
            <numerusform>Resta %n passo.</numerusform>
            <numerusform>Restano %n passi.</numerusform>
        </translation>
    </message>
    <message>
        <source>You cancelled the deploy of %1.</source>
        <translation>Hai annullato il deploy di %1.</translation>
    </message>
    <message>
        <source>You cancelled the destruction of %1.</source>
        <translation>Hai annullato la distruzione di %1.</translation>
    </message>
    <message>
        <source>Warning: %1: %2</source>
        <translation>Avviso: %1: %2</translation>
    </message>
    <message>
        <source>The lab stopped during the run.</source>
        <translation>Il lab si è fermato durante l&apos;esecuzione.</translation>
    </message>
    <message>
        <source>You cancelled before anything was done.</source>
        <translation>Hai annullato prima che venisse fatto qualcosa.</translation>
    </message>
    <message>
        <source>Nothing was done.</source>
        <translation>Non è stato fatto nulla.</translation>
    </message>
    <message>
        <source>Plan again when you are ready.</source>
        <translation>Pianifica di nuovo quando vuoi.</translation>
    </message>
    <message>
        <source>Fix the cause, then plan again.</source>
        <translation>Risolvi la causa, poi pianifica di nuovo.</translation>
    </message>
    <message>
        <source>Nothing was done: the cluster has changed since this plan was made.</source>
        <translation>Non è stato fatto nulla: il cluster è cambiato da quando è stato fatto questo piano.</translation>
    </message>
    <message>
        <source>Nothing to do: everything is up to date.</source>
        <translation>Nulla da fare: è tutto aggiornato.</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 min %2 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;File</translation>
    </message>
    <message>
        <source>Open r&amp;ecent</source>
        <translation>Apri r&amp;ecenti</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Modifica</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Visualizza</translation>
    </message>
    <message>
        <source>&amp;Go to</source>
        <translation>&amp;Vai a</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Tema</translation>
    </message>
    <message>
        <source>&amp;Castle</source>
        <translation>&amp;Castello</translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <comment>menu</comment>
        <translation>&amp;Esecuzione</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Aiuto</translation>
    </message>
    <message>
        <source>Qt&apos;s TLS backend for OpenSSL cannot be loaded, and Talos&apos;s Ed25519 certificates need it; install OpenSSL 3 and Qt&apos;s plugin tls/qopensslbackend, or unpack Castello&apos;s archive again</source>
        <translation>il backend TLS di Qt per OpenSSL non può essere caricato, e serve ai certificati Ed25519 di Talos; installa OpenSSL 3 e il plugin di Qt tls/qopensslbackend, oppure estrai di nuovo l&apos;archivio di Castello</translation>
    </message>
    <message>
        <source>a TLS handshake with Ed25519 certificates failed, so no Talos machine can be reached; check that Qt and Castello use the same OpenSSL 3</source>
        <translation>un handshake TLS con certificati Ed25519 non è riuscito, quindi nessuna macchina Talos è raggiungibile; controlla che Qt e Castello usino lo stesso OpenSSL 3</translation>
    </message>
    <message>
        <source>icons cannot be drawn; install Qt&apos;s SVG plugins</source>
        <translation>le icone non possono essere disegnate; installa i plugin SVG di Qt</translation>
    </message>
    <message>
        <source>The window, its dialogs and TLS with Ed25519 work.</source>
        <translation>La finestra, le finestre di dialogo e TLS con Ed25519 funzionano.</translation>
    </message>
    <message>
        <source>the Image Factory</source>
        <translation>l&apos;Image Factory</translation>
    </message>
    <message>
        <source>No changes; a deploy would only wait for machines to be Ready.</source>
        <translation>Nessuna modifica; un deploy attenderebbe soltanto che le macchine siano Ready.</translation>
    </message>
    <message>
        <source>Talos&apos;s workloadIsolation is off on these machines, because Longhorn needs the host&apos;s iscsid</source>
        <translation>Su queste macchine il workloadIsolation di Talos è disattivato, perché Longhorn ha bisogno dell&apos;iscsid dell&apos;host</translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 is not in the repository</source>
        <translation>La build di %1 non riesce: %2 non è nel repository</translation>
    </message>
    <message>
        <source>%1 has an encrypted file and no spec.decryption</source>
        <translation>%1 ha un file cifrato e nessuna spec.decryption</translation>
    </message>
    <message>
        <source>%1 waits for %2, which is not in the repository</source>
        <translation>%1 attende %2, che non è nel repository</translation>
    </message>
    <message>
        <source>Rename chart %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina il chart %1 in %2</translation>
    </message>
    <message>
        <source>chart indexes are read every hour, so that new versions are found</source>
        <translation>gli indici dei chart vengono letti ogni ora, così si trovano le nuove versioni</translation>
    </message>
    <message>
        <source>The Gateway&apos;s hosts get no certificate: the castle has no cert-manager</source>
        <translation>I nomi host del Gateway non ricevono un certificato: il castello non ha cert-manager</translation>
    </message>
    <message>
        <source>Give the chart a namespace of its own, or kube-system.</source>
        <translation>Dai al chart un namespace tutto suo, oppure kube-system.</translation>
    </message>
    <message>
        <source>Flux&apos;s own manifest could not be fetched: %1. Generate again later, or let “flux bootstrap” write %2.</source>
        <translation>Non è stato possibile scaricare il manifest di Flux: %1. Genera di nuovo più tardi, oppure lascia che “flux bootstrap” scriva %2.</translation>
    </message>
    <message>
        <source>Chart</source>
        <translation>Chart</translation>
    </message>
    <message>
        <source>Any Helm chart, with its values.</source>
        <translation>Qualsiasi chart Helm, con i suoi valori.</translation>
    </message>
    <message>
        <source>Gateway API: HTTPRoutes beside Ingresses, served by Traefik.</source>
        <translation>Gateway API: HTTPRoute accanto agli Ingress, servite da Traefik.</translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation>Metriche</translation>
    </message>
    <message>
        <source>metrics-server: for kubectl top and autoscalers.</source>
        <translation>metrics-server: per kubectl top e gli autoscaler.</translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation>Monitoraggio</translation>
    </message>
    <message>
        <source>Prometheus, and Grafana with dashboards.</source>
        <translation>Prometheus, e Grafana con le dashboard.</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Avvisi</translation>
    </message>
    <message>
        <source>Sends Flux failures to a chat or a webhook.</source>
        <translation>Segnala gli errori di Flux a una chat o a un webhook.</translation>
    </message>
    <message>
        <source>when Flux fails</source>
        <translation>quando Flux fallisce</translation>
    </message>
    <message>
        <source>%1: %2, %3</source>
        <translation>%1: %2, %3</translation>
    </message>
    <message numerus="yes">
        <source>%n Kustomization(s)</source>
        <translation>
            <numerusform>%n Kustomization</numerusform>
            <numerusform>%n Kustomization</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HelmRelease(s)</source>
        <translation>
            <numerusform>%n HelmRelease</numerusform>
            <numerusform>%n HelmRelease</numerusform>
        </translation>
    </message>
    <message>
        <source>Chart %1</source>
        <translation>Chart %1</translation>
    </message>
    <message>
        <source>.sourceignore no longer hides Markdown files from a configMapGenerator</source>
        <translation>.sourceignore non nasconde più i file Markdown a un configMapGenerator</translation>
    </message>
    <message>
        <source>Longhorn reserves 10 % of new disks instead of 30 %, and fills disks to 90 %</source>
        <translation>Longhorn riserva il 10 % dei nuovi dischi invece del 30 %, e riempie i dischi fino al 90 %</translation>
    </message>
    <message>
        <source>“%1” cannot be a hostname</source>
        <translation>“%1” non può essere un hostname</translation>
    </message>
    <message>
        <source>Another machine is called “%1”; give this one another hostname</source>
        <translation>Un’altra macchina si chiama “%1”; dai a questa un altro hostname</translation>
    </message>
    <message>
        <source>line %1 of the SOPS file is not YAML</source>
        <translation>la riga %1 del file SOPS non è YAML</translation>
    </message>
    <message>
        <source>the talosconfig names no machine; add one with “talosctl config endpoint”</source>
        <translation>il talosconfig non indica nessuna macchina; aggiungine una con “talosctl config endpoint”</translation>
    </message>
    <message>
        <source>discovery is off, so only the machines that the talosconfig names are known; add the others with “talosctl config node”</source>
        <translation>la discovery è disattivata, quindi sono note solo le macchine indicate dal talosconfig; aggiungi le altre con “talosctl config node”</translation>
    </message>
    <message>
        <source>Volumes without any replica: %1.</source>
        <translation>Volumi senza alcuna replica: %1.</translation>
    </message>
    <message>
        <source>Volumes with fewer replicas: %1.</source>
        <translation>Volumi con meno repliche: %1.</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 e altri %2</translation>
    </message>
    <message>
        <source>The certificate has expired: it could not be renewed.</source>
        <translation>Il certificato è scaduto: non è stato possibile rinnovarlo.</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>resta %n giorno</numerusform>
            <numerusform>restano %n giorni</numerusform>
        </translation>
    </message>
    <message>
        <source>Healthy</source>
        <comment>health</comment>
        <translation>Tutto OK</translation>
    </message>
    <message>
        <source>Progressing</source>
        <comment>health</comment>
        <translation>In corso</translation>
    </message>
    <message>
        <source>Suspended</source>
        <comment>health</comment>
        <translation>Sospeso</translation>
    </message>
    <message>
        <source>Unknown</source>
        <comment>health</comment>
        <translation>Sconosciuto</translation>
    </message>
    <message>
        <source>Degraded</source>
        <comment>health</comment>
        <translation>Degradato</translation>
    </message>
    <message>
        <source>Failed</source>
        <comment>health</comment>
        <translation>Guasto</translation>
    </message>
    <message>
        <source>Provider</source>
        <comment>health</comment>
        <translation>Provider</translation>
    </message>
    <message>
        <source>Host</source>
        <comment>health</comment>
        <translation>Host</translation>
    </message>
    <message>
        <source>Machine</source>
        <comment>health</comment>
        <translation>Macchina</translation>
    </message>
    <message>
        <source>Disk</source>
        <comment>health</comment>
        <translation>Disco</translation>
    </message>
    <message>
        <source>Service</source>
        <comment>health</comment>
        <translation>Servizio</translation>
    </message>
    <message>
        <source>Volume</source>
        <comment>health</comment>
        <translation>Volume</translation>
    </message>
    <message>
        <source>Certificate</source>
        <comment>health</comment>
        <translation>Certificato</translation>
    </message>
    <message>
        <source>under 1 min</source>
        <translation>meno di 1 min</translation>
    </message>
    <message>
        <source>first seen now</source>
        <translation>visto ora per la prima volta</translation>
    </message>
    <message>
        <source>%1 min</source>
        <comment>age</comment>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <comment>age</comment>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d</source>
        <comment>age in days</comment>
        <translation>%1 g</translation>
    </message>
    <message>
        <source>at least %1</source>
        <comment>age</comment>
        <translation>almeno %1</translation>
    </message>
    <message>
        <source>Likely cause: %1</source>
        <translation>Causa probabile: %1</translation>
    </message>
    <message>
        <source>Consequence: %1</source>
        <translation>Conseguenza: %1</translation>
    </message>
    <message>
        <source>Remedy: %1</source>
        <translation>Rimedio: %1</translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation>Messaggio: %1</translation>
    </message>
    <message>
        <source>Everything is healthy.</source>
        <translation>Tutto OK.</translation>
    </message>
    <message>
        <source>Everything has been healthy for %1.</source>
        <translation>Tutto OK da %1.</translation>
    </message>
    <message>
        <source>The host has lost its power or its network.</source>
        <translation>L&apos;host è senza corrente o senza rete.</translation>
    </message>
    <message>
        <source>The host is cut off from the other hosts.</source>
        <translation>L&apos;host è isolato dagli altri host.</translation>
    </message>
    <message>
        <source>Its host %1 is offline.</source>
        <translation>Il suo host %1 è offline.</translation>
    </message>
    <message>
        <source>Longhorn cannot attach volumes on %1.</source>
        <translation>Longhorn non può collegare volumi su %1.</translation>
    </message>
    <message>
        <source>etcd has no quorum.</source>
        <translation>etcd non ha il quorum.</translation>
    </message>
    <message>
        <source>Fix etcd first.</source>
        <translation>Sistema prima etcd.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.</source>
        <translation>etcd ha %1 voti su %2 e non ha il quorum: l&apos;API di Kubernetes non è disponibile.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds.</source>
        <translation>etcd ha %1 voti su %2: il quorum è mantenuto.</translation>
    </message>
    <message>
        <source>%1% of %2 used</source>
        <translation>%1% di %2 in uso</translation>
    </message>
    <message>
        <source>The host&apos;s storage for disks is nearly full.</source>
        <translation>Lo storage dell&apos;host per i dischi è quasi pieno.</translation>
    </message>
    <message>
        <source>The system disk is full of images, logs or files of pods.</source>
        <translation>Il disco di sistema è pieno di immagini, log o file dei pod.</translation>
    </message>
    <message>
        <source>Longhorn&apos;s disk is full, or fully reserved for replicas.</source>
        <translation>Il disco di Longhorn è pieno, o tutto riservato alle repliche.</translation>
    </message>
    <message>
        <source>Every replica has failed, often on a full or broken disk.</source>
        <translation>Tutte le repliche sono guaste, spesso per un disco pieno o rotto.</translation>
    </message>
    <message>
        <source>At most %1 of %2 replicas hold its data.</source>
        <translation>Al massimo %1 repliche su %2 contengono i suoi dati.</translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s), %1</source>
        <translation>
            <numerusform>%n replica, %1</numerusform>
            <numerusform>%n repliche, %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The volume is nearly full.</source>
        <translation>Il volume è quasi pieno.</translation>
    </message>
    <message>
        <source>%1/s in, %2/s out</source>
        <translation>%1/s in ingresso, %2/s in uscita</translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation>pronti: %1 su %2</translation>
    </message>
    <message>
        <source>%1 is not a deployed machine; deploy it first</source>
        <translation>%1 non è ancora stata creata; fanne prima il deploy</translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation>Riavvia %1</translation>
    </message>
    <message>
        <source>Begin a rollout of %1</source>
        <translation>Avvia un rollout di %1</translation>
    </message>
    <message>
        <source>Scale %1</source>
        <translation>Scala %1</translation>
    </message>
    <message>
        <source>Cordon %1</source>
        <translation>Metti in cordon %1</translation>
    </message>
    <message>
        <source>Uncordon %1</source>
        <translation>Togli il cordon a %1</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>Fai il drain di %1</translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) left to evict</source>
        <translation>
            <numerusform>%n pod in attesa di eviction</numerusform>
            <numerusform>%n pod in attesa di eviction</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot be evicted yet: %2</source>
        <translation>eviction di %1 non ancora possibile: %2</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 has ended a watch.</source>
        <translation>L&apos;API di Kubernetes su %1 ha terminato un watch.</translation>
    </message>
    <message>
        <source>--tail takes a number, or -1 for all</source>
        <translation>--tail accetta un numero, oppure -1 per mostrare tutto</translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation>avviso: %1</translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
        <translation>Nessun evento corrispondente nell&apos;ultima settimana.</translation>
    </message>
    <message>
        <source>The log of %1:</source>
        <translation>Il log di %1:</translation>
    </message>
    <message>
        <source>The log was interrupted; reconnecting: %1</source>
        <translation>Log interrotto; riconnessione in corso: %1</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>Fatto.</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>Fix the controller or webhook that the message names.</source>
        <translation>Sistema il controller o il webhook indicato nel messaggio.</translation>
    </message>
    <message>
        <source>%1 has no log of “%2”; its services are: %3</source>
        <translation>%1 non ha un log di “%2”; i suoi servizi sono: %3</translation>
    </message>
    <message>
        <source>127.0.0.1:%1 forwards to port %2 of %3, for every user of this computer, until Ctrl+C.</source>
        <translation>127.0.0.1:%1 inoltra alla porta %2 di %3, per ogni utente di questo computer, fino a Ctrl+C.</translation>
    </message>
    <message>
        <source>C&amp;luster</source>
        <translation>C&amp;luster</translation>
    </message>
    <message>
        <source>quorum held</source>
        <translation>quorum mantenuto</translation>
    </message>
    <message>
        <source>no quorum for %1</source>
        <translation>senza quorum per %1</translation>
    </message>
    <message>
        <source>etcd members</source>
        <translation>Membri di etcd</translation>
    </message>
    <message>
        <source>Machines ready</source>
        <translation>Macchine pronte</translation>
    </message>
    <message>
        <source>Longhorn replicas</source>
        <translation>Repliche di Longhorn</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>how many are up</comment>
        <translation>%1 su %2</translation>
    </message>
    <message>
        <source>%1, no quorum</source>
        <translation>%1, senza quorum</translation>
    </message>
    <message numerus="yes">
        <source>No machine is created, changed or destroyed; %n other step(s)</source>
        <translation>
            <numerusform>Nessuna macchina viene creata, modificata o distrutta; %n altro passo</numerusform>
            <numerusform>Nessuna macchina viene creata, modificata o distrutta; %n altri passi</numerusform>
        </translation>
    </message>
    <message>
        <source>Machines: %1.</source>
        <translation>Macchine: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n to create</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n da creare</numerusform>
            <numerusform>%n da creare</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to change</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n da modificare</numerusform>
            <numerusform>%n da modificare</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to destroy</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n da distruggere</numerusform>
            <numerusform>%n da distruggere</numerusform>
        </translation>
    </message>
    <message>
        <source>no change</source>
        <translation>nessuna modifica</translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation>Servizi: %1.</translation>
    </message>
    <message>
        <source>Flux is installed or upgraded</source>
        <translation>Flux viene installato o aggiornato</translation>
    </message>
    <message>
        <source>Flux is connected to its repository</source>
        <translation>Flux viene collegato al suo repository</translation>
    </message>
    <message>
        <source>Flux reconciles %1</source>
        <translation>Flux riconcilia %1</translation>
    </message>
    <message>
        <source>Longhorn is uninstalled</source>
        <translation>Longhorn è disinstallato</translation>
    </message>
    <message>
        <source>Git: %1.</source>
        <translation>Git: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) change in the workloads repository</source>
        <translation>
            <numerusform>%n file cambia nel repository dei workload</numerusform>
            <numerusform>%n file cambiano nel repository dei workload</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the disks of %n machine(s) are deleted for good</source>
        <translation>
            <numerusform>i dischi di %n macchina vengono eliminati per sempre</numerusform>
            <numerusform>i dischi di %n macchine vengono eliminati per sempre</numerusform>
        </translation>
    </message>
    <message>
        <source>every Longhorn volume is deleted</source>
        <translation>ogni volume di Longhorn viene eliminato</translation>
    </message>
    <message>
        <source>no disk or volume is deleted</source>
        <translation>nessun disco o volume viene eliminato</translation>
    </message>
    <message>
        <source>degraded</source>
        <comment>state of a machine</comment>
        <translation>degradata</translation>
    </message>
    <message>
        <source>suspended</source>
        <comment>state of a machine</comment>
        <translation>sospesa</translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>state of a machine</comment>
        <translation>sconosciuto</translation>
    </message>
    <message>
        <source>the command&apos;s output could not be written, and is incomplete; is the disk full?</source>
        <translation>non è stato possibile scrivere l&apos;output del comando, che è incompleto; il disco è pieno?</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Lingua</translation>
    </message>
    <message>
        <source>Key store</source>
        <translation>Archivio delle chiavi</translation>
    </message>
    <message>
        <source>Speed of the lab</source>
        <translation>Velocità del lab</translation>
    </message>
    <message>
        <source>Autosave</source>
        <translation>Salvataggio automatico</translation>
    </message>
    <message>
        <source>Mouse wheel</source>
        <translation>Rotella del mouse</translation>
    </message>
    <message>
        <source>Settings: %1</source>
        <translation>Impostazioni: %1</translation>
    </message>
    <message>
        <source>Add: %1</source>
        <translation>Aggiungi: %1</translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation>Log di %1</translation>
    </message>
    <message>
        <source>Cut the &amp;power</source>
        <translation>Togli la c&amp;orrente</translation>
    </message>
    <message>
        <source>no host name: internal</source>
        <translation>senza nome host: interna</translation>
    </message>
    <message>
        <source>Small cluster</source>
        <translation>Piccolo cluster</translation>
    </message>
    <message>
        <source>etcd with two members loses its quorum when one reboots; deploy a third control plane with the old versions first, then upgrade Talos</source>
        <translation>etcd con due membri perde il quorum quando uno si riavvia; fai prima il deploy di un terzo control plane con le vecchie versioni, poi aggiorna Talos</translation>
    </message>
    <message>
        <source>%1: Kubernetes 1.%2 no longer serves %3 as %4</source>
        <translation>%1: Kubernetes 1.%2 non espone più %3 come %4</translation>
    </message>
    <message>
        <source>the upgrade goes one machine at a time, after a snapshot of etcd: %1</source>
        <translation>l&apos;aggiornamento procede una macchina alla volta, dopo uno snapshot di etcd: %1</translation>
    </message>
    <message>
        <source>Backup target</source>
        <comment>health</comment>
        <translation>Destinazione dei backup</translation>
    </message>
    <message>
        <source>no backup</source>
        <translation>nessun backup</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target.</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup.</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) to back up first</source>
        <translation>
            <numerusform>%n volume di cui fare prima il backup</numerusform>
            <numerusform>%n volumi di cui fare prima il backup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) to restore</source>
        <translation>
            <numerusform>%n volume da ripristinare</numerusform>
            <numerusform>%n volumi da ripristinare</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) lost</source>
        <translation>
            <numerusform>%n volume perso</numerusform>
            <numerusform>%n volumi persi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) without a backup: a destroy loses the data. Add components.backups</source>
        <translation>
            <numerusform>%n volume senza backup: distruggendo il castello i dati vanno persi. Aggiungi components.backups</numerusform>
            <numerusform>%n volumi senza backup: distruggendo il castello i dati vanno persi. Aggiungi components.backups</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lists backups, which are not restored without components.backups</source>
        <translation>%1 elenca dei backup, che senza components.backups non vengono ripristinati</translation>
    </message>
    <message>
        <source>%1 may still write to its volumes: %2. Drain it, or stop its VM first</source>
        <translation>%1 potrebbe ancora scrivere sui suoi volumi: %2. Fai il drain, o ferma prima la sua VM</translation>
    </message>
    <message>
        <source>Mark %1 out of service</source>
        <translation>Segna %1 fuori servizio</translation>
    </message>
    <message>
        <source>Cordon %1, and taint it node.kubernetes.io/out-of-service</source>
        <translation>Metti in cordon %1, e applica il taint node.kubernetes.io/out-of-service</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) backed up, and listed in %1</source>
        <translation>
            <numerusform>fatto il backup di %n volume, elencato in %1</numerusform>
            <numerusform>fatto il backup di %n volumi, elencati in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 %2 is available (versions.%3 is %4).</source>
        <translation>È disponibile %1 %2 (versions.%3 è %4).</translation>
    </message>
    <message>
        <source>The certificate in %1 was renewed for a year.</source>
        <translation>Il certificato in %1 è stato rinnovato per un anno.</translation>
    </message>
    <message>
        <source>the cluster has no namespace kube-system yet; try again</source>
        <translation>il cluster non ha ancora il namespace kube-system; riprova</translation>
    </message>
    <message>
        <source>%1 cannot be read; check its permissions</source>
        <translation>%1 non è leggibile; controllane i permessi</translation>
    </message>
    <message>
        <source>%1 lists the volumes of another castle; give each castle a folder of its own</source>
        <translation>%1 elenca i volumi di un altro castello; dai a ogni castello una sua cartella</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backup</translation>
    </message>
    <message>
        <source>  volume %1: %2</source>
        <translation>  volume %1: %2</translation>
    </message>
    <message>
        <source>restore</source>
        <comment>action of a plan</comment>
        <translation>ripristino</translation>
    </message>
    <message>
        <source>back up</source>
        <comment>action of a plan</comment>
        <translation>backup</translation>
    </message>
    <message>
        <source>volume %1</source>
        <translation>volume %1</translation>
    </message>
    <message>
        <source>Lose &amp;etcd and recover</source>
        <translation>&amp;Perdi etcd e recupera</translation>
    </message>
    <message>
        <source>AWS does not accept these keys; check them, and that the region %1 is enabled for the account.</source>
        <translation>AWS non accetta queste chiavi; controllale, e verifica che la regione %1 sia abilitata per l’account.</translation>
    </message>
    <message>
        <source>The AWS keys have expired, or this computer&apos;s clock is wrong; log in again, and check the clock.</source>
        <translation>Le chiavi AWS sono scadute, oppure l’orologio di questo computer è sbagliato; accedi di nuovo e controlla l’orologio.</translation>
    </message>
    <message>
        <source>%1 cannot be started; is it installed?</source>
        <translation>Impossibile avviare %1; è installato?</translation>
    </message>
    <message>
        <source>Availability zone</source>
        <translation>Zona di disponibilità</translation>
    </message>
    <message>
        <source>instance ID</source>
        <translation>ID dell’istanza</translation>
    </message>
    <message>
        <source>%1 (%2 vCPUs, %3)</source>
        <translation>%1 (%2 vCPU, %3)</translation>
    </message>
    <message>
        <source>Talos&apos;s official AMI; each new machine installs Longhorn&apos;s extensions and reboots once</source>
        <translation>l’AMI ufficiale di Talos; ogni nuova macchina installa le estensioni di Longhorn e si riavvia una volta</translation>
    </message>
    <message>
        <source>Talos&apos;s official AMI</source>
        <translation>l’AMI ufficiale di Talos</translation>
    </message>
    <message>
        <source>the system extensions could not be installed on %1; deploy again</source>
        <translation>impossibile installare le estensioni di sistema su %1; ripeti il deploy</translation>
    </message>
    <message>
        <source>the load balancer</source>
        <translation>il load balancer</translation>
    </message>
    <message>
        <source>AWS has terminated the new instance %1; deploy again</source>
        <translation>AWS ha terminato la nuova istanza %1; ripeti il deploy</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>Costo: %1</translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes will be open to the internet</source>
        <translation>le API di Talos e Kubernetes saranno aperte a internet</translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes will be open to %1 only</source>
        <translation>le API di Talos e Kubernetes saranno aperte solo a %1</translation>
    </message>
    <message>
        <source>AWS cloud</source>
        <translation>Cloud AWS</translation>
    </message>
    <message>
        <source>Public address</source>
        <translation>Indirizzo pubblico</translation>
    </message>
    <message>
        <source>there is no Service %1</source>
        <translation>il Service %1 non esiste</translation>
    </message>
    <message>
        <source>the Service %1 lacks the port that the Ingress names</source>
        <translation>il Service %1 non ha la porta indicata dall’Ingress</translation>
    </message>
    <message>
        <source>the Service %1 has no ready endpoint</source>
        <translation>il Service %1 non ha endpoint pronti</translation>
    </message>
    <message>
        <source>Traefik&apos;s Service has no external address</source>
        <translation>il Service di Traefik non ha un indirizzo esterno</translation>
    </message>
    <message>
        <source>Longhorn also rebuilds the replicas of detached volumes</source>
        <translation>Longhorn ricostruisce anche le repliche dei volumi non collegati</translation>
    </message>
    <message>
        <source>If the cluster is lost, so is everything written since %1.</source>
        <translation>Se il cluster va perso, si perde tutto ciò che è stato scritto dal %1.</translation>
    </message>
    <message>
        <source>If the cluster is lost, so is all data of this volume.</source>
        <translation>Se il cluster va perso, si perdono tutti i dati di questo volume.</translation>
    </message>
    <message>
        <source>No recurring backup job includes this volume.</source>
        <translation>Nessun job di backup ricorrente include questo volume.</translation>
    </message>
    <message>
        <source>Add the volume to the job group “default”. To exclude it on purpose, give it the label %1=enabled.</source>
        <translation>Aggiungi il volume al gruppo di job “default”. Per escluderlo di proposito, assegnagli la label %1=enabled.</translation>
    </message>
    <message>
        <source>At least two scheduled backups have failed or did not run.</source>
        <translation>Almeno due backup pianificati sono falliti o non sono stati eseguiti.</translation>
    </message>
    <message>
        <source>The HA manager could not start the VM and no longer tries.</source>
        <translation>Il gestore HA non è riuscito ad avviare la VM e ha smesso di provare.</translation>
    </message>
    <message>
        <source>The VM is paused, by a user or after an error of its storage.</source>
        <translation>La VM è in pausa, per scelta di un utente o dopo un errore dello storage.</translation>
    </message>
    <message>
        <source>Check that its storage has free space, then resume the VM at its provider.</source>
        <translation>Controlla che lo storage abbia spazio libero, poi riprendi la VM dal suo provider.</translation>
    </message>
    <message>
        <source>%1 does not serve the Kubernetes API.</source>
        <translation>%1 non serve l’API di Kubernetes.</translation>
    </message>
    <message>
        <source>No changes to the cluster; a deploy would only update the list of volumes.</source>
        <translation>Nessuna modifica al cluster; un deploy aggiornerebbe solo l’elenco dei volumi.</translation>
    </message>
    <message>
        <source>%1 was strict-local. It is restored with the data locality best-effort, because Longhorn cannot restore it onto a given machine</source>
        <translation>%1 era strict-local. Viene ripristinato con data locality best-effort, perché Longhorn non può ripristinarlo su una macchina prestabilita</translation>
    </message>
    <message>
        <source>%1 uses the backing image %2, which Castello does not back up. The volume can be restored only after that image exists in the new cluster</source>
        <translation>%1 usa la backing image %2, di cui Castello non fa il backup. Il volume si può ripristinare solo quando quell’immagine esiste nel nuovo cluster</translation>
    </message>
    <message>
        <source>%1 with VLAN %2</source>
        <translation>%1 con VLAN %2</translation>
    </message>
    <message>
        <source>the unused disk %1</source>
        <translation>il disco inutilizzato %1</translation>
    </message>
    <message>
        <source>all snapshots of the VM</source>
        <translation>tutti gli snapshot della VM</translation>
    </message>
    <message>
        <source>“%1” is not a valid name of a Git branch</source>
        <translation>“%1” non è un nome valido per un branch Git</translation>
    </message>
    <message>
        <source>The name of a provider or network cannot contain slashes or control characters</source>
        <translation>Il nome di un provider o di una rete non può contenere barre o caratteri di controllo</translation>
    </message>
    <message>
        <source>Longhorn sends backups to %1, but the castle names %2. Deploy the castle first, or set components.backups.target back</source>
        <translation>Longhorn invia i backup a %1, ma il castello indica %2. Esegui prima il deploy del castello, oppure reimposta components.backups.target al valore precedente</translation>
    </message>
    <message>
        <source>no control plane has etcd data. The newest snapshot, %1, is older than every machine and may belong to a destroyed cluster. To use it anyway, name it with --from</source>
        <translation>nessun control plane ha dati di etcd. Lo snapshot più recente, %1, è più vecchio di tutte le macchine e potrebbe appartenere a un cluster distrutto. Per usarlo comunque, indicalo con --from</translation>
    </message>
    <message>
        <source>%1 no longer reports the state of etcd, so nothing was wiped; run this again</source>
        <translation>%1 non comunica più lo stato di etcd, quindi non è stato cancellato nulla; riprova</translation>
    </message>
    <message>
        <source>Too few control planes are running.</source>
        <translation>Sono in esecuzione troppo pochi control plane.</translation>
    </message>
    <message>
        <source>This backup may come from another cluster that uses the same backup target.</source>
        <translation>Questo backup potrebbe provenire da un altro cluster che usa la stessa destinazione dei backup.</translation>
    </message>
    <message>
        <source>The new volume has the data locality best-effort instead of strict-local.</source>
        <translation>Il nuovo volume ha data locality best-effort invece di strict-local.</translation>
    </message>
    <message>
        <source>VM %1 (%2) has the option Protection, so it cannot be destroyed</source>
        <translation>La VM %1 (%2) ha l’opzione Protezione, quindi non può essere distrutta</translation>
    </message>
    <message>
        <source>the control plane on %1 is not stable, so no other control plane is changed. If a patch caused this, correct or remove it and deploy again</source>
        <translation>il control plane su %1 non è stabile, quindi nessun altro control plane viene modificato. Se la causa è una patch, correggila o rimuovila ed esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>Flux did not apply the Kustomization %1, because nothing in %2 of the workloads repository lists it. Check that a kustomization.yaml there includes the castle&apos;s files and that they still define it, then deploy again</source>
        <translation>Flux non ha applicato la Kustomization %1, perché nulla in %2 del repository dei workload la elenca. Controlla che un kustomization.yaml in quella cartella includa i file del castello e che questi la definiscano ancora, poi esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>Longhorn uses the new disk</source>
        <translation>Longhorn usa il nuovo disco</translation>
    </message>
    <message>
        <source>no volume is waiting for a rebuild</source>
        <translation>nessun volume attende una ricostruzione</translation>
    </message>
    <message>
        <source>Longhorn finds no disk for more replicas of %1</source>
        <translation>Longhorn non trova un disco per altre repliche di %1</translation>
    </message>
    <message>
        <source>each volume has a replica on another machine</source>
        <translation>ogni volume ha una replica su un’altra macchina</translation>
    </message>
    <message>
        <source>Longhorn does not release %1, because these volumes have no other healthy replica, or one on a missing machine: %2. Attach them so that they are rebuilt, and deploy again</source>
        <translation>Longhorn non rilascia %1, perché questi volumi non hanno un’altra replica integra, o ne hanno una su una macchina mancante: %2. Collegali perché vengano ricostruiti ed esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>no volume has a backup</source>
        <translation>nessun volume ha un backup</translation>
    </message>
    <message>
        <source>%1 is not a PVC with a Longhorn volume. Name one of these: %2</source>
        <translation>%1 non è un PVC con un volume Longhorn. Indica uno di questi: %2</translation>
    </message>
    <message>
        <source>%1 has no backup target. Set components.backups.target and deploy</source>
        <translation>%1 non ha una destinazione dei backup. Imposta components.backups.target ed esegui il deploy</translation>
    </message>
    <message>
        <source>stores an uploaded file</source>
        <translation>salva un file caricato</translation>
    </message>
    <message>
        <source>the file %1 is read-only; make it writable and try again</source>
        <translation>il file %1 è in sola lettura; rendilo scrivibile e riprova</translation>
    </message>
    <message>
        <source>another program is changing %1; wait until it has finished and try again</source>
        <translation>un altro programma sta modificando %1; attendi che abbia finito e riprova</translation>
    </message>
    <message>
        <source>%1 has no previous run on %2. Omit --previous to read the current log</source>
        <translation>%1 non ha un’esecuzione precedente su %2. Ometti --previous per leggere il log attuale</translation>
    </message>
    <message>
        <source>The workers still cache objects that are newer than the snapshot. After the deploy, restart them one at a time:</source>
        <translation>I worker hanno ancora in cache oggetti più recenti dello snapshot. Dopo il deploy, riavviali uno alla volta:</translation>
    </message>
    <message>
        <source>the VMID is outside the range %1-%2</source>
        <translation>il VMID è fuori dall’intervallo %1-%2</translation>
    </message>
    <message>
        <source>the Secret %1 keeps its present values: %2</source>
        <translation>il Secret %1 mantiene i valori attuali: %2</translation>
    </message>
    <message>
        <source>the Secret %1 gets new values from the castle and the key store</source>
        <translation>il Secret %1 riceve nuovi valori dal castello e dall’archivio delle chiavi</translation>
    </message>
    <message>
        <source>Rename machine %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina la macchina %1 in %2</translation>
    </message>
    <message>
        <source>the workloads repository does not list these Kustomizations of the castle, so the deploy cannot apply them and fails at its end: %1. If Longhorn or Cilium is installed, it keeps running without updates. Add them to the cluster&apos;s folder again, or remove the components from the castle</source>
        <translation>il repository dei workload non elenca queste Kustomization del castello, quindi il deploy non può applicarle e alla fine fallisce: %1. Se Longhorn o Cilium è installato, resta in esecuzione senza aggiornamenti. Aggiungile di nuovo alla cartella del cluster, o rimuovi i componenti dal castello</translation>
    </message>
    <message>
        <source>Region %1</source>
        <translation>Regione %1</translation>
    </message>
    <message>
        <source>The volumes of %1 need Longhorn</source>
        <translation>I volumi di %1 richiedono Longhorn</translation>
    </message>
    <message>
        <source>Add components.longhorn.</source>
        <translation>Aggiungi components.longhorn.</translation>
    </message>
    <message>
        <source>“%1” is not a valid name of a PVC</source>
        <translation>“%1” non è un nome valido per un PVC</translation>
    </message>
    <message>
        <source>A volume cannot be mounted at “%1”</source>
        <translation>Non si può montare un volume in “%1”</translation>
    </message>
    <message>
        <source>Give each volume its own absolute path, such as /data.</source>
        <translation>Dai a ogni volume un proprio percorso assoluto, come /data.</translation>
    </message>
    <message>
        <source>The replicas of %1 cannot share the ReadWriteOnce volume “%2”</source>
        <translation>Le repliche di %1 non possono condividere il volume ReadWriteOnce “%2”</translation>
    </message>
    <message>
        <source>Run one replica, or set accessMode to ReadWriteMany. Kubernetes cannot change the mode of an existing PVC.</source>
        <translation>Usa una sola replica, o imposta accessMode a ReadWriteMany. Kubernetes non può cambiare la modalità di un PVC esistente.</translation>
    </message>
    <message>
        <source>“%1” is not a valid name of an environment variable</source>
        <translation>“%1” non è un nome valido per una variabile d’ambiente</translation>
    </message>
    <message>
        <source>%1 is set in both env and secrets</source>
        <translation>%1 è impostata sia in env sia in secrets</translation>
    </message>
    <message>
        <source>%1 looks like a secret, and env is stored in Git in plaintext</source>
        <translation>%1 sembra un segreto, ed env viene salvato in Git in chiaro</translation>
    </message>
    <message>
        <source>%1 must name a key store entry that begins with “%2”</source>
        <translation>%1 deve indicare una voce dell’archivio delle chiavi che comincia con “%2”</translation>
    </message>
    <message>
        <source>Write a name such as %1, and store the value with “castello secret set %1”.</source>
        <translation>Scrivi un nome come %1, e salva il valore con “castello secret set %1”.</translation>
    </message>
    <message>
        <source>The cluster has no age key to decrypt the secrets of %1</source>
        <translation>Il cluster non ha una chiave age per decifrare i segreti di %1</translation>
    </message>
    <message>
        <source>Run “castello identity cluster FILE”, and write the recipient that it prints as secrets.cluster.</source>
        <translation>Esegui “castello identity cluster FILE” e scrivi in secrets.cluster il destinatario che stampa.</translation>
    </message>
    <message>
        <source>“%1” is not an amount of CPU</source>
        <translation>“%1” non è una quantità di CPU</translation>
    </message>
    <message>
        <source>The memory limit is below the request of %1</source>
        <translation>Il limite di memoria è inferiore alla richiesta di %1</translation>
    </message>
    <message>
        <source>“%1” is not a URL path</source>
        <translation>“%1” non è un percorso URL</translation>
    </message>
    <message>
        <source>Write a path without spaces, such as /healthz.</source>
        <translation>Scrivi un percorso senza spazi, come /healthz.</translation>
    </message>
    <message>
        <source>Key store entries such as “%1” are reserved for backups, alerts and applications</source>
        <translation>Le voci dell’archivio delle chiavi come “%1” sono riservate a backup, avvisi e applicazioni</translation>
    </message>
    <message>
        <source>the application %1 needs a secret, and %2 has no “%3”; %4</source>
        <translation>l’applicazione %1 richiede un segreto, e %2 non contiene “%3”; %4</translation>
    </message>
    <message>
        <source>“%1” is reserved for backups, alerts or applications and was not sent to %2; name another entry. If you did not write this castle, do not trust it</source>
        <translation>“%1” è riservata a backup, avvisi o applicazioni e non è stata inviata a %2; indica un’altra voce. Se non hai scritto tu questo castello, non fidarti</translation>
    </message>
    <message>
        <source>Resize %1</source>
        <comment>undo</comment>
        <translation>Ridimensiona %1</translation>
    </message>
    <message>
        <source>One machine</source>
        <translation>Una macchina</translation>
    </message>
    <message>
        <source>The smallest cluster</source>
        <translation>Il cluster più piccolo</translation>
    </message>
    <message>
        <source>Hugo blog</source>
        <translation>Blog Hugo</translation>
    </message>
    <message>
        <source>Traefik, HTTPS and Flux</source>
        <translation>Traefik, HTTPS e Flux</translation>
    </message>
    <message>
        <source>Home lab</source>
        <translation>Home lab</translation>
    </message>
    <message>
        <source>Three hosts, with backups</source>
        <translation>Tre host, con i backup</translation>
    </message>
    <message>
        <source>Home and AWS</source>
        <translation>Home lab e AWS</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Nota</translation>
    </message>
    <message>
        <source>A text on the diagram. It changes nothing in the cluster.</source>
        <translation>Un testo sul diagramma. Non cambia nulla nel cluster.</translation>
    </message>
    <message>
        <source>Frame</source>
        <translation>Cornice</translation>
    </message>
    <message>
        <source>A labelled outline around a part of the diagram. It changes nothing in the cluster.</source>
        <translation>Un contorno con etichetta attorno a una parte del diagramma. Non cambia nulla nel cluster.</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Traffico</translation>
    </message>
    <message>
        <source>Storage</source>
        <comment>lines of the diagram</comment>
        <translation>Storage</translation>
    </message>
    <message>
        <source>Networks</source>
        <comment>lines of the diagram</comment>
        <translation>Reti</translation>
    </message>
    <message>
        <source>%1 vCPU, %2</source>
        <translation>%1 vCPU, %2</translation>
    </message>
    <message>
        <source>No machines</source>
        <translation>Nessuna macchina</translation>
    </message>
    <message>
        <source>subnet %1</source>
        <translation>subnet %1</translation>
    </message>
    <message>
        <source>Longhorn disk</source>
        <translation>Disco Longhorn</translation>
    </message>
    <message>
        <source>belongs on %1</source>
        <translation>prevista su %1</translation>
    </message>
    <message>
        <source>Provider</source>
        <translation>Provider</translation>
    </message>
    <message>
        <source>API open to the internet</source>
        <translation>API aperta a Internet</translation>
    </message>
    <message>
        <source>API limited to your networks</source>
        <translation>API limitata alle tue reti</translation>
    </message>
    <message>
        <source>daily, keep %1</source>
        <translation>ogni giorno, conserva %1</translation>
    </message>
    <message numerus="yes">
        <source>%n host name(s)</source>
        <translation>
            <numerusform>%n nome host</numerusform>
            <numerusform>%n nomi host</numerusform>
        </translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitatori</translation>
    </message>
    <message>
        <source>Ingress controller</source>
        <translation>Ingress controller</translation>
    </message>
    <message>
        <source>CPU and memory usage</source>
        <translation>Uso di CPU e memoria</translation>
    </message>
    <message>
        <source>TLS certificates</source>
        <translation>Certificati TLS</translation>
    </message>
    <message>
        <source>every minute</source>
        <translation>ogni minuto</translation>
    </message>
    <message>
        <source>Choose “%1” as the target to see the cloud deployment</source>
        <translation>Scegli “%1” come destinazione per vedere il deploy nel cloud</translation>
    </message>
    <message>
        <source>Follows %1</source>
        <translation>Segue %1</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Container</translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s)</source>
        <translation>
            <numerusform>%n pod</numerusform>
            <numerusform>%n pod</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) of metrics</source>
        <translation>
            <numerusform>%n giorno di metriche</numerusform>
            <numerusform>%n giorni di metriche</numerusform>
        </translation>
    </message>
    <message>
        <source>Helm chart %1</source>
        <translation>Chart Helm %1</translation>
    </message>
    <message>
        <source>“%1” has no known format; use a name that ends in .svg, .png or .pdf</source>
        <translation>“%1” non ha un formato noto; usa un nome che termina in .svg, .png o .pdf</translation>
    </message>
    <message>
        <source>the diagram cannot be written to %1; check that its folder exists and is writable</source>
        <translation>impossibile scrivere il diagramma in %1; controlla che la cartella esista e sia scrivibile</translation>
    </message>
    <message>
        <source>%L1 %</source>
        <translation>%L1 %</translation>
    </message>
    <message>
        <source>Remove from the drawing</source>
        <comment>undo</comment>
        <translation>Rimuovi dal disegno</translation>
    </message>
    <message>
        <source>Edit text</source>
        <comment>undo</comment>
        <translation>Modifica il testo</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>cluster</translation>
    </message>
    <message>
        <source>--theme takes “light” or “dark”</source>
        <translation>--theme accetta “light” o “dark”</translation>
    </message>
    <message>
        <source>name the file to write with --out, for example --out cluster.svg</source>
        <translation>indica con --out il file da scrivere, per esempio --out cluster.svg</translation>
    </message>
    <message>
        <source>Wrote the diagram of %1 to %2.</source>
        <translation>Diagramma di %1 scritto in %2.</translation>
    </message>
    <message>
        <source>Note or frame</source>
        <translation>Nota o cornice</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>su %1</translation>
    </message>
    <message>
        <source>Dia&amp;gram</source>
        <translation>Dia&amp;gramma</translation>
    </message>
    <message>
        <source>Castello still reads this file, but other YAML tools refuse it. Correct the text before you edit the castle on the canvas or with “castello set”.</source>
        <translation>Castello legge ancora questo file, ma altri strumenti YAML lo rifiutano. Correggi il testo prima di modificare il castello nel diagramma o con “castello set”.</translation>
    </message>
    <message>
        <source>Other YAML tools refuse “%1”: line %2: %3</source>
        <translation>Altri strumenti YAML rifiutano “%1”: riga %2: %3</translation>
    </message>
    <message>
        <source>Check that the backup target has free space, then start a backup</source>
        <translation>Verifica che la destinazione dei backup abbia spazio libero, poi avvia un backup</translation>
    </message>
    <message>
        <source>Resume Flux</source>
        <translation>Riattiva Flux</translation>
    </message>
    <message>
        <source>Bring the control planes back. Recover etcd only if they are lost for good</source>
        <translation>Riavvia i control plane. Ripristina etcd solo se sono persi definitivamente</translation>
    </message>
    <message>
        <source>No machine, workload or pod is called “%1”</source>
        <translation>Nessuna macchina, workload o pod si chiama “%1”</translation>
    </message>
    <message>
        <source>%1 has a new volume, and its backup was not restored. To keep the new volume, remove the PVC from %2</source>
        <translation>%1 ha un nuovo volume e il suo backup non è stato ripristinato. Per tenere il nuovo volume, rimuovi il PVC da %2</translation>
    </message>
    <message>
        <source>A comma or the closing “%1” of this bracket is missing before line %2, column %3</source>
        <translation>Manca una virgola o la chiusura “%1” di questa parentesi prima della riga %2, colonna %3</translation>
    </message>
    <message>
        <source>every control plane is lost, but %1 still belongs to the old cluster and may hold its data. This computer has no etcd snapshot of that cluster</source>
        <translation>tutti i control plane sono persi, ma %1 appartiene ancora al vecchio cluster e potrebbe contenerne i dati. Questo computer non ha snapshot etcd di quel cluster</translation>
    </message>
    <message>
        <source>Flux&apos;s Git source is suspended</source>
        <translation>La sorgente Git di Flux è sospesa</translation>
    </message>
    <message>
        <source>%1 is not a Kubernetes node</source>
        <translation>%1 non è un nodo Kubernetes</translation>
    </message>
    <message>
        <source>To see the backups that the next deploy restores, run</source>
        <translation>Per vedere i backup che il prossimo deploy ripristina, esegui</translation>
    </message>
    <message>
        <source>%1 has no such backup</source>
        <translation>%1 non ha questo backup</translation>
    </message>
    <message>
        <source>Give the name or the day (YYYY-MM-DD) of a backup. To list them, run</source>
        <translation>Indica il nome o il giorno (AAAA-MM-GG) di un backup. Per elencarli, esegui</translation>
    </message>
    <message>
        <source>the age identity of %1, which the cluster needs to read encrypted workloads, is not in %2</source>
        <translation>l&apos;identità age di %1, necessaria al cluster per leggere i workload cifrati, non è in %2</translation>
    </message>
    <message>
        <source>the secrets in %1 may belong to another castle, so they are not encrypted for the operators of this one. If you did not write this castle, do not trust it</source>
        <translation>i segreti in %1 potrebbero appartenere a un altro castello, quindi non vengono cifrati per gli operatori di questo. Se non hai scritto tu questo castello, non fidarti</translation>
    </message>
    <message>
        <source>Longhorn did not rebuild the replicas of %1 on other machines in time, so %2 was not stopped</source>
        <translation>Longhorn non ha ricostruito in tempo le repliche di %1 su altre macchine, quindi %2 non è stata fermata</translation>
    </message>
    <message>
        <source>Make sure that the other machines are uncordoned and have free space, and deploy again. To check them, run</source>
        <translation>Verifica che le altre macchine non siano in cordon e abbiano spazio libero, poi ripeti il deploy. Per controllarle, esegui</translation>
    </message>
    <message>
        <source>To list the backups that you can restore, run</source>
        <translation>Per elencare i backup ripristinabili, esegui</translation>
    </message>
    <message>
        <source>the running lab is from an earlier version; stop it with “castello lab stop”</source>
        <translation>il lab in esecuzione è di una versione precedente; fermalo con “castello lab stop”</translation>
    </message>
    <message>
        <source>To create the missing control planes and wait for the cluster, run</source>
        <translation>Per creare i control plane mancanti e attendere il cluster, esegui</translation>
    </message>
    <message>
        <source>The applications of %1 may be down.</source>
        <translation>Le applicazioni di %1 potrebbero essere ferme.</translation>
    </message>
    <message>
        <source>To get the configuration for kubectl, run</source>
        <translation>Per ottenere la configurazione per kubectl, esegui</translation>
    </message>
    <message>
        <source>Done: all machines are ready (%1).</source>
        <translation>Fatto: tutte le macchine sono pronte (%1).</translation>
    </message>
    <message>
        <source>the plan %1 cannot be read (%2); the plan command writes it with --out</source>
        <translation>il piano %1 non può essere letto (%2); il comando plan lo scrive con --out</translation>
    </message>
    <message>
        <source>Access token for %1</source>
        <translation>Token di accesso per %1</translation>
    </message>
    <message>
        <source>S3 keys for %1</source>
        <translation>Chiavi S3 per %1</translation>
    </message>
    <message>
        <source>API token of the DNS provider, with permission to edit records</source>
        <translation>Token API del provider DNS, con il permesso di modificare i record</translation>
    </message>
    <message>
        <source>Webhook URL for Flux alerts</source>
        <translation>URL del webhook per gli avvisi di Flux</translation>
    </message>
    <message>
        <source>Login for the registry %1</source>
        <translation>Credenziali per il registry %1</translation>
    </message>
    <message>
        <source>Variable %1 of the application %2</source>
        <translation>Variabile %1 dell&apos;applicazione %2</translation>
    </message>
    <message>
        <source>Helm values must be one YAML document. Remove the line “---”.</source>
        <translation>I valori Helm devono essere un solo documento YAML. Rimuovi la riga «---».</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>Modifica %1</translation>
    </message>
    <message>
        <source>Discard the edits of %1</source>
        <translation>Scarta le modifiche di %1</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1 fa</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) without a backup</source>
        <translation>
            <numerusform>%n volume senza backup</numerusform>
            <numerusform>%n volumi senza backup</numerusform>
        </translation>
    </message>
    <message>
        <source>backup %1</source>
        <translation>backup: %1</translation>
    </message>
    <message>
        <source>All applications stop.</source>
        <translation>Tutte le applicazioni si fermano.</translation>
    </message>
    <message>
        <source>None</source>
        <comment>reboots</comment>
        <translation>Nessuno</translation>
    </message>
    <message>
        <source>The Kubernetes components restart, but no node does.</source>
        <translation>I componenti di Kubernetes si riavviano, i nodi no.</translation>
    </message>
    <message>
        <source>No running node is restarted.</source>
        <translation>Nessun nodo in esecuzione viene riavviato.</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) are recreated</source>
        <translation>
            <numerusform>%n nodo viene ricreato</numerusform>
            <numerusform>%n nodi vengono ricreati</numerusform>
        </translation>
    </message>
    <message>
        <source>One node is down at a time.</source>
        <translation>È fermo un solo nodo alla volta.</translation>
    </message>
    <message>
        <source>Some nodes reboot more than once.</source>
        <translation>Alcuni nodi si riavviano più di una volta.</translation>
    </message>
    <message>
        <source>Applications with one pod may be briefly down: %1.</source>
        <translation>Le applicazioni con un solo pod possono fermarsi per poco: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) reboot</source>
        <translation>
            <numerusform>%n nodo si riavvia</numerusform>
            <numerusform>%n nodi si riavviano</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The disks of %n machine(s) are deleted</source>
        <translation>
            <numerusform>I dischi di %n macchina vengono eliminati</numerusform>
            <numerusform>I dischi di %n macchine vengono eliminati</numerusform>
        </translation>
    </message>
    <message>
        <source>Every Longhorn volume is deleted</source>
        <translation>Tutti i volumi Longhorn vengono eliminati</translation>
    </message>
    <message>
        <source>Longhorn is uninstalled.</source>
        <translation>Longhorn viene disinstallato.</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) lose data</source>
        <translation>
            <numerusform>%n volume perde dati</numerusform>
            <numerusform>%n volumi perdono dati</numerusform>
        </translation>
    </message>
    <message>
        <source>Unknown</source>
        <comment>impact</comment>
        <translation>Non determinabile</translation>
    </message>
    <message>
        <source>A Helm chart may delete its PVCs when it is removed: %1.</source>
        <translation>Un chart Helm può eliminare i suoi PVC quando viene rimosso: %1.</translation>
    </message>
    <message>
        <source>None</source>
        <comment>data loss</comment>
        <translation>Nessuna</translation>
    </message>
    <message>
        <source>No disk or volume is deleted.</source>
        <translation>Nessun disco o volume viene eliminato.</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) are backed up first.</source>
        <translation>
            <numerusform>Prima viene eseguito il backup di %n volume.</numerusform>
            <numerusform>Prima viene eseguito il backup di %n volumi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Data that is stored only on these disks is lost.</source>
        <translation>I dati presenti solo su questi dischi vanno persi.</translation>
    </message>
    <message>
        <source>ports 80 and 443 of %1</source>
        <translation>porte 80 e 443 di %1</translation>
    </message>
    <message>
        <source>Castello does not change your DNS records or port forwarding.</source>
        <translation>Castello non modifica i tuoi record DNS né l&apos;inoltro delle porte.</translation>
    </message>
    <message>
        <source>Castello cannot tell what these Helm charts expose: %1.</source>
        <translation>Castello non può stabilire che cosa espongono questi chart Helm: %1.</translation>
    </message>
    <message>
        <source>The Kubernetes and Talos APIs are open to the internet</source>
        <translation>Le API di Kubernetes e Talos sono aperte a Internet</translation>
    </message>
    <message numerus="yes">
        <source>%n new endpoint(s)</source>
        <translation>
            <numerusform>%n nuovo endpoint</numerusform>
            <numerusform>%n nuovi endpoint</numerusform>
        </translation>
    </message>
    <message>
        <source>No new host names</source>
        <translation>Nessun nuovo nome host</translation>
    </message>
    <message>
        <source>The Kubernetes API accepts only the addresses in “access”.</source>
        <translation>L&apos;API di Kubernetes accetta solo gli indirizzi in “access”.</translation>
    </message>
    <message>
        <source>The Kubernetes API is at %1.</source>
        <translation>L&apos;API di Kubernetes è su %1.</translation>
    </message>
    <message>
        <source>No machine is added.</source>
        <translation>Non viene aggiunta nessuna macchina.</translation>
    </message>
    <message>
        <source>The new machines use %1 vCPU and %2 of memory.</source>
        <translation>Le nuove macchine usano %1 vCPU e %2 di memoria.</translation>
    </message>
    <message>
        <source>No cloud cost</source>
        <translation>Nessun costo cloud</translation>
    </message>
    <message>
        <source>The machines&apos; CPU, memory and disk space become free.</source>
        <translation>CPU, memoria e spazio su disco delle macchine tornano liberi.</translation>
    </message>
    <message>
        <source>The cluster&apos;s cloud charges end</source>
        <translation>I costi cloud del cluster terminano</translation>
    </message>
    <message>
        <source>Backups in a bucket stay, and are still charged.</source>
        <translation>I backup in un bucket restano e continuano a essere addebitati.</translation>
    </message>
    <message>
        <source>The whole cluster costs %1.</source>
        <translation>L&apos;intero cluster costa %1.</translation>
    </message>
    <message>
        <source>About $%1 a month</source>
        <translation>Circa %1 $ al mese</translation>
    </message>
    <message>
        <source>Reboots</source>
        <translation>Riavvii</translation>
    </message>
    <message>
        <source>Data loss</source>
        <translation>Perdita di dati</translation>
    </message>
    <message>
        <source>Exposure</source>
        <translation>Esposizione</translation>
    </message>
    <message>
        <source>Cost</source>
        <translation>Costo</translation>
    </message>
    <message>
        <source>The server of %1 sent an invalid SSH key. Check the URL.</source>
        <translation>Il server di %1 ha inviato una chiave SSH non valida. Controlla l&apos;URL.</translation>
    </message>
    <message>
        <source>The server of %1 already has a trusted key. To replace it, edit %2.</source>
        <translation>Il server di %1 ha già una chiave attendibile. Per sostituirla, modifica %2.</translation>
    </message>
    <message>
        <source>%1: this computer does not know the server&apos;s SSH key yet.</source>
        <translation>%1: questo computer non conosce ancora la chiave SSH del server.</translation>
    </message>
    <message>
        <source>%1: read and write access.</source>
        <translation>%1: accesso in lettura e scrittura.</translation>
    </message>
    <message>
        <source>Set up the age key and the Git repositories first.</source>
        <translation>Configura prima la chiave age e i repository Git.</translation>
    </message>
    <message>
        <source>%1 holds no private key. Delete the file, and create the key again.</source>
        <translation>%1 non contiene una chiave privata. Elimina il file e crea di nuovo la chiave.</translation>
    </message>
    <message>
        <source>The repository accepts the key %1.</source>
        <translation>Il repository accetta la chiave %1.</translation>
    </message>
    <message>
        <source>Add the public key to %1 as a deploy key with write access.</source>
        <translation>Aggiungi la chiave pubblica a %1 come chiave di deploy con accesso in scrittura.</translation>
    </message>
    <message>
        <source>Add the public key to %1 as a read-only deploy key.</source>
        <translation>Aggiungi la chiave pubblica a %1 come chiave di deploy in sola lettura.</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Workload</translation>
    </message>
    <message>
        <source>Infrastructure</source>
        <translation>Infrastruttura</translation>
    </message>
    <message>
        <source>The key store already has an age key. It was not replaced, because your castles&apos; secrets need it.</source>
        <translation>L&apos;archivio delle chiavi ha già una chiave age. Non è stata sostituita perché serve ai segreti dei tuoi castelli.</translation>
    </message>
    <message>
        <source>%1 holds no age key. Choose a file that Castello or age-keygen wrote.</source>
        <translation>%1 non contiene una chiave age. Scegli un file scritto da Castello o da age-keygen.</translation>
    </message>
    <message>
        <source>The age key was not saved in %1, because that folder holds the secrets that it decrypts. Choose another drive or folder.</source>
        <translation>La chiave age non è stata salvata in %1 perché quella cartella contiene i segreti che decifra. Scegli un&apos;altra unità o cartella.</translation>
    </message>
    <message>
        <source>The key store has no age key.</source>
        <translation>L&apos;archivio delle chiavi non ha una chiave age.</translation>
    </message>
    <message>
        <source>%1 holds another age key and was not replaced. Choose another name.</source>
        <translation>%1 contiene un&apos;altra chiave age e non è stato sostituito. Scegli un altro nome.</translation>
    </message>
    <message>
        <source>The age key could not be read back from %1. Choose another drive.</source>
        <translation>Impossibile rileggere la chiave age da %1. Scegli un&apos;altra unità.</translation>
    </message>
    <message>
        <source>The key store has no credentials for %1.</source>
        <translation>L&apos;archivio delle chiavi non ha credenziali per %1.</translation>
    </message>
    <message>
        <source>%1 accepts the credentials.</source>
        <translation>%1 accetta le credenziali.</translation>
    </message>
    <message>
        <source>%1 accepts the credentials, and the preflight checks pass.</source>
        <translation>%1 accetta le credenziali e i controlli preliminari sono superati.</translation>
    </message>
    <message>
        <source>The castle&apos;s secrets are not encrypted for your key.</source>
        <translation>I segreti del castello non sono cifrati per la tua chiave.</translation>
    </message>
    <message>
        <source>Without a backup, losing this computer means losing the cluster&apos;s secrets.</source>
        <translation>Senza un backup, perdere questo computer significa perdere i segreti del cluster.</translation>
    </message>
    <message>
        <source>%1: the saved value has the wrong format.</source>
        <translation>%1: il valore salvato ha un formato errato.</translation>
    </message>
    <message>
        <source>Connect to the server first, so that the scan can leave out the cluster&apos;s own machines.</source>
        <translation>Connettiti prima al server, così la scansione può escludere le macchine del cluster.</translation>
    </message>
    <message>
        <source>Other Helm chart</source>
        <translation>Altro chart Helm</translation>
    </message>
    <message>
        <source>A static site. Flux runs the newest image that its repository builds.</source>
        <translation>Un sito statico. Flux esegue l&apos;immagine più recente prodotta dal suo repository.</translation>
    </message>
    <message>
        <source>An operator for PostgreSQL databases.</source>
        <translation>Un operatore per database PostgreSQL.</translation>
    </message>
    <message>
        <source>A web dashboard for Kubernetes.</source>
        <translation>Una dashboard web per Kubernetes.</translation>
    </message>
    <message>
        <source>Restarts annotated workloads when their ConfigMaps or Secrets change.</source>
        <translation>Riavvia i workload annotati quando cambiano i loro ConfigMap o Secret.</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Storage</translation>
    </message>
    <message>
        <source>GitOps and apps</source>
        <translation>GitOps e app</translation>
    </message>
    <message>
        <source>Helm charts</source>
        <translation>Chart Helm</translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation>Disegno</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Riga %1: %2</translation>
    </message>
    <message>
        <source>Edit Helm values…</source>
        <translation>Modifica i valori Helm…</translation>
    </message>
    <message>
        <source>Edit Talos patches…</source>
        <translation>Modifica le patch Talos…</translation>
    </message>
    <message>
        <source>Helm values of %1</source>
        <translation>Valori Helm di %1</translation>
    </message>
    <message>
        <source>Talos patches of %1</source>
        <translation>Patch Talos di %1</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Applica</translation>
    </message>
    <message>
        <source>No Longhorn volumes were found.</source>
        <translation>Non è stato trovato nessun volume Longhorn.</translation>
    </message>
    <message numerus="yes">
        <source>Last backup %1, for %2 of %n volume(s)</source>
        <translation>
            <numerusform>Ultimo backup: %1, per %2 su %n volume</numerusform>
            <numerusform>Ultimo backup: %1, per %2 su %n volumi</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no deploy from this computer to compare with.</source>
        <translation>Non c&apos;è un deploy eseguito da questo computer con cui confrontare.</translation>
    </message>
    <message>
        <source>Changed by the last edit</source>
        <translation>Cambiato dall&apos;ultima modifica</translation>
    </message>
    <message>
        <source>VM and disks</source>
        <translation>VM e dischi</translation>
    </message>
    <message numerus="yes">
        <source>%n reboot(s)</source>
        <translation>
            <numerusform>%n riavvio</numerusform>
            <numerusform>%n riavvii</numerusform>
        </translation>
    </message>
    <message>
        <source>Diff</source>
        <translation>Diff</translation>
    </message>
    <message>
        <source>AWS credentials for %1</source>
        <translation>Credenziali AWS per %1</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Salva</translation>
    </message>
    <message>
        <source>Access key ID</source>
        <translation>ID della chiave di accesso</translation>
    </message>
    <message>
        <source>Secret access key</source>
        <translation>Chiave di accesso segreta</translation>
    </message>
    <message>
        <source>Copy the IAM policy</source>
        <translation>Copia la policy IAM</translation>
    </message>
    <message>
        <source>Enter either the two keys or a profile.</source>
        <translation>Inserisci le due chiavi oppure un profilo.</translation>
    </message>
    <message>
        <source>Connect to AWS…</source>
        <translation>Connetti ad AWS…</translation>
    </message>
    <message>
        <source>Sets the AWS access keys or profile, and offers the IAM policy</source>
        <translation>Imposta le chiavi di accesso o il profilo AWS e fornisce la policy IAM</translation>
    </message>
    <message>
        <source>Talos images on the hosts</source>
        <translation>Immagini Talos sugli host</translation>
    </message>
    <message>
        <source>A deploy downloads missing images. For hosts without internet access, download the image from its URL and upload it here.</source>
        <translation>Il deploy scarica le immagini mancanti. Per gli host senza accesso a Internet, scarica l&apos;immagine dal suo URL e caricala qui.</translation>
    </message>
    <message>
        <source>Delete unused images…</source>
        <translation>Elimina le immagini inutilizzate…</translation>
    </message>
    <message>
        <source>Upload the missing image…</source>
        <translation>Carica l&apos;immagine mancante…</translation>
    </message>
    <message numerus="yes">
        <source>Delete %n unused image(s)?</source>
        <translation>
            <numerusform>Eliminare %n immagine inutilizzata?</numerusform>
            <numerusform>Eliminare %n immagini inutilizzate?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>&amp;Elimina</translation>
    </message>
    <message>
        <source>Talos images…</source>
        <translation>Immagini Talos…</translation>
    </message>
    <message>
        <source>Lists, deletes and uploads the Talos images on the Proxmox VE hosts</source>
        <translation>Elenca, elimina e carica le immagini Talos sugli host Proxmox VE</translation>
    </message>
    <message>
        <source>setup,token,secret,credentials,age key,deploy key,git,ssh</source>
        <comment>search words</comment>
        <translation>setup,configurazione,token,segreto,credenziali,chiave age,chiave di deploy,git,ssh</translation>
    </message>
    <message>
        <source>token,password,credentials,keys</source>
        <comment>search words</comment>
        <translation>token,password,credenziali,chiavi</translation>
    </message>
    <message>
        <source>upgrade,update</source>
        <comment>search words</comment>
        <translation>upgrade,aggiorna,aggiornamento</translation>
    </message>
    <message>
        <source>The castle was not edited since the last deploy.</source>
        <translation>Il castello non è stato modificato dall&apos;ultimo deploy.</translation>
    </message>
    <message>
        <source>Discard a pending edit…</source>
        <translation>Scarta una modifica in sospeso…</translation>
    </message>
    <message>
        <source>These files were changed by hand and were not replaced: %1.</source>
        <translation>Questi file sono stati modificati a mano e non sono stati sostituiti: %1.</translation>
    </message>
    <message>
        <source>The talosconfig is in %1. Only you can read it, and it is valid for a year.</source>
        <translation>Il talosconfig è in %1. Solo tu puoi leggerlo, ed è valido per un anno.</translation>
    </message>
    <message>
        <source>The castle has no workloads repository. Add Flux from the palette.</source>
        <translation>Il castello non ha un repository dei workload. Aggiungi Flux dalla tavolozza.</translation>
    </message>
    <message>
        <source>The workloads repository is empty. Deploy first.</source>
        <translation>Il repository dei workload è vuoto. Esegui prima il deploy.</translation>
    </message>
    <message numerus="yes">
        <source>Backed up %1 of %n volume(s).</source>
        <translation>
            <numerusform>Backup eseguito per %1 su %n volume.</numerusform>
            <numerusform>Backup eseguito per %1 su %n volumi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Recovering etcd: %1</source>
        <translation>Ripristino di etcd: %1</translation>
    </message>
    <message>
        <source>etcd is recovered. Deploy now to create any missing control planes.</source>
        <translation>etcd è stato ripristinato. Esegui ora il deploy per creare i control plane mancanti.</translation>
    </message>
    <message>
        <source>Then restart these workers one at a time: %1.</source>
        <translation>Poi riavvia questi worker uno alla volta: %1.</translation>
    </message>
    <message>
        <source>Name of the key store entry</source>
        <translation>Nome della voce nell&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>This entry holds your age key. Manage it in the set-up checklist.</source>
        <translation>Questa voce contiene la tua chiave age. Gestiscila nella lista di configurazione.</translation>
    </message>
    <message>
        <source>Your age key is in %1, not encrypted. Keep that file safe, and on another device.</source>
        <translation>La tua chiave age è in %1, non cifrata. Conserva il file al sicuro, su un altro dispositivo.</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Pannelli</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Segreti</translation>
    </message>
    <message>
        <source>Maintenance</source>
        <translation>Manutenzione</translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation>Esercitazioni</translation>
    </message>
    <message>
        <source>a mapping, for example {disk: ssd}</source>
        <translation>una mappa, per esempio {disk: ssd}</translation>
    </message>
    <message>
        <source>“%1” must start with v, as in %2</source>
        <translation>“%1” deve iniziare con v, come in %2</translation>
    </message>
    <message>
        <source>This line is indented with no-break spaces; use ordinary spaces</source>
        <translation>Questa riga è indentata con spazi unificatori; usa spazi normali</translation>
    </message>
    <message>
        <source>Put a space after the colon, as in “cores: 4”</source>
        <translation>Metti uno spazio dopo i due punti, come in “cores: 4”</translation>
    </message>
    <message>
        <source>Secret in a Talos patch</source>
        <translation>Segreto in una patch di Talos</translation>
    </message>
    <message>
        <source>Add a GPU worker</source>
        <translation>Aggiungi un worker con GPU</translation>
    </message>
    <message>
        <source>Add Tailscale to %1</source>
        <translation>Aggiungi Tailscale a %1</translation>
    </message>
    <message>
        <source>Add Tailscale to all machines</source>
        <translation>Aggiungi Tailscale a tutte le macchine</translation>
    </message>
    <message>
        <source>The group already has a disk “%1”</source>
        <translation>Il gruppo ha già un disco “%1”</translation>
    </message>
    <message>
        <source>Add the disk %1 to %2</source>
        <translation>Aggiungi il disco %1 a %2</translation>
    </message>
    <message>
        <source>These machines already have Tailscale</source>
        <translation>Queste macchine hanno già Tailscale</translation>
    </message>
    <message>
        <source>%1 can only migrate between the hosts of the provider %2</source>
        <translation>%1 può migrare solo tra gli host del provider %2</translation>
    </message>
    <message>
        <source>%1 migrates to %2 while it is off</source>
        <translation>%1 migra su %2 mentre è spenta</translation>
    </message>
    <message>
        <source>“%1” is not the name of a resource mapping</source>
        <translation>“%1” non è il nome di una mappatura di risorse</translation>
    </message>
    <message>
        <source>An API token may not use device IDs. Create a mapping in Proxmox under Datacenter, Resource Mappings, and write its name.</source>
        <translation>Un token API non può usare gli ID dei dispositivi. Crea una mappatura in Proxmox in Datacenter, Resource Mappings, e scrivi il suo nome.</translation>
    </message>
    <message>
        <source>Secure Boot installs from the signed ISO; remove the provider&apos;s template</source>
        <translation>Secure Boot si installa dalla ISO firmata; rimuovi il template del provider</translation>
    </message>
    <message>
        <source>Clones of a template can install extensions and kernel arguments from Talos v1.13 on; upgrade Talos, or remove the provider&apos;s template</source>
        <translation>I cloni di un template possono installare estensioni e argomenti del kernel da Talos v1.13 in poi; aggiorna Talos o rimuovi il template del provider</translation>
    </message>
    <message>
        <source>the device %1 was added by hand</source>
        <translation>il dispositivo %1 è stato aggiunto a mano</translation>
    </message>
    <message>
        <source>%1 has a PCI or USB device without a resource mapping, so it cannot migrate; remove the device in Proxmox first</source>
        <translation>%1 ha un dispositivo PCI o USB senza mappatura di risorse, quindi non può migrare; rimuovi prima il dispositivo in Proxmox</translation>
    </message>
    <message>
        <source>%1 is a linked clone on local storage, so it cannot migrate; move its system disk to another storage in Proxmox first</source>
        <translation>%1 è un clone collegato su storage locale, quindi non può migrare; sposta prima il suo disco di sistema su un altro storage in Proxmox</translation>
    </message>
    <message>
        <source>A login is never sent over http://; use https:// for the repository</source>
        <translation>Le credenziali non vengono mai inviate su http://; usa https:// per il repository</translation>
    </message>
    <message>
        <source>Flux fetches %1 without its login, because the cluster has no SOPS key</source>
        <translation>Flux scarica %1 senza credenziali, perché il cluster non ha una chiave SOPS</translation>
    </message>
    <message>
        <source>Create the key with “castello identity cluster”, or in the set-up checklist.</source>
        <translation>Crea la chiave con “castello identity cluster” o nella checklist di configurazione.</translation>
    </message>
    <message>
        <source>Services get IPv6 addresses only with cluster.dualStack: true</source>
        <translation>I servizi ricevono indirizzi IPv6 solo con cluster.dualStack: true</translation>
    </message>
    <message>
        <source>Castello does not know the extension %1; the deploy checks it with the Image Factory</source>
        <translation>Castello non conosce l&apos;estensione %1; il deploy la verifica con la Image Factory</translation>
    </message>
    <message>
        <source>“%1” is not the name of an extension; write it like siderolabs/i915</source>
        <translation>“%1” non è il nome di un&apos;estensione; scrivilo come siderolabs/i915</translation>
    </message>
    <message>
        <source>“%1” is not one kernel argument; write a list such as [iommu=pt, &quot;console=ttyS0,115200&quot;]</source>
        <translation>“%1” non è un singolo argomento del kernel; scrivi un elenco come [iommu=pt, &quot;console=ttyS0,115200&quot;]</translation>
    </message>
    <message>
        <source>The installer of Talos v1.9 drops kernel arguments; use Talos v1.10 or later</source>
        <translation>L&apos;installer di Talos v1.9 scarta gli argomenti del kernel; usa Talos v1.10 o successivo</translation>
    </message>
    <message>
        <source>%1 needs the extension %2, which the image of “%3” lacks</source>
        <translation>%1 richiede l&apos;estensione %2, che manca nell&apos;immagine di “%3”</translation>
    </message>
    <message>
        <source>Longhorn needs a file system on this disk; remove “format: none”, or give the raw disk another name</source>
        <translation>Longhorn richiede un file system su questo disco; rimuovi “format: none” o dai un altro nome al disco raw</translation>
    </message>
    <message>
        <source>The machines of “%1” have no TPM; set secureBoot: true for the group</source>
        <translation>Le macchine di “%1” non hanno un TPM; imposta secureBoot: true per il gruppo</translation>
    </message>
    <message>
        <source>Turn on Secure Boot for %1</source>
        <translation>Attiva Secure Boot per %1</translation>
    </message>
    <message>
        <source>Store the value with “castello secret set patch-NAME”, and write $(secret:patch-NAME) in the patch.</source>
        <translation>Salva il valore con “castello secret set patch-NOME” e scrivi $(secret:patch-NOME) nella patch.</translation>
    </message>
    <message>
        <source>A patch can only refer to key store entries whose names start with “patch-”</source>
        <translation>Una patch può fare riferimento solo a voci dell&apos;archivio delle chiavi il cui nome inizia con “patch-”</translation>
    </message>
    <message>
        <source>This patch seems to contain a secret in plaintext</source>
        <translation>Questa patch sembra contenere un segreto in chiaro</translation>
    </message>
    <message>
        <source>These groups have no gateway, so they cannot pull images from the internet: %1</source>
        <translation>Questi gruppi non hanno un gateway, quindi non possono scaricare immagini da internet: %1</translation>
    </message>
    <message>
        <source>Write the address of your router as networks.%1.gateway.</source>
        <translation>Scrivi l&apos;indirizzo del tuo router in networks.%1.gateway.</translation>
    </message>
    <message>
        <source>Write the proxy as a URL without a login, such as http://proxy.example.org:3128</source>
        <translation>Scrivi il proxy come URL senza credenziali, per esempio http://proxy.example.org:3128</translation>
    </message>
    <message>
        <source>“%1” is not a host, domain or subnet; write a list such as [.example.org, 10.0.0.0/8]</source>
        <translation>“%1” non è un host, un dominio o una sottorete; scrivi un elenco come [.example.org, 10.0.0.0/8]</translation>
    </message>
    <message>
        <source>Flux does not send SSH through an HTTP proxy; allow SSH to this server in your firewall</source>
        <translation>Flux non fa passare SSH da un proxy HTTP; consenti SSH verso questo server nel firewall</translation>
    </message>
    <message>
        <source>The castle has no network “%1”; choose one of: %2</source>
        <translation>Il castello non ha una rete “%1”; scegli tra: %2</translation>
    </message>
    <message>
        <source>A network for Longhorn needs IPv4 addresses and “cni: flannel”</source>
        <translation>Una rete per Longhorn richiede indirizzi IPv4 e “cni: flannel”</translation>
    </message>
    <message>
        <source>Connect the group “%1” to the network %2, which carries all traffic between pods</source>
        <translation>Collega il gruppo “%1” alla rete %2, che trasporta tutto il traffico tra i pod</translation>
    </message>
    <message>
        <source>These typographic quotes become part of the value; write &quot; or no quotes</source>
        <translation>Queste virgolette tipografiche diventano parte del valore; scrivi &quot; oppure omettile</translation>
    </message>
    <message>
        <source>Use straight quotes</source>
        <translation>Usa le virgolette dritte</translation>
    </message>
    <message>
        <source>Write a colon instead of “=”, as in “cores: 4”</source>
        <translation>Scrivi i due punti al posto di “=”, come in “cores: 4”</translation>
    </message>
    <message>
        <source>This value contains a colon; put the value in quotes, or start a new line for the second key</source>
        <translation>Questo valore contiene i due punti; mettilo tra virgolette, oppure vai a capo per la seconda chiave</translation>
    </message>
    <message>
        <source>This line has no key; write “key: value”, or start a comment with “#”</source>
        <translation>Questa riga non ha una chiave; scrivi “chiave: valore”, oppure inizia un commento con “#”</translation>
    </message>
    <message>
        <source>The indentation of this line does not match line %1; start the keys of one mapping in the same column</source>
        <translation>L&apos;indentazione di questa riga non corrisponde alla riga %1; le chiavi di una mappa iniziano nella stessa colonna</translation>
    </message>
    <message>
        <source>This is an unresolved Git conflict; keep one version and remove the conflict markers</source>
        <translation>Questo è un conflitto Git non risolto; tieni una versione e rimuovi i marcatori di conflitto</translation>
    </message>
    <message>
        <source>The aliases expand to more than 4 MiB of text; use fewer aliases</source>
        <translation>Gli alias si espandono in più di 4 MiB di testo; usa meno alias</translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the login of the chart %2</source>
        <translation>la voce “%1” dell&apos;archivio delle chiavi viene scritta in Git, cifrata con SOPS, come credenziali del chart %2</translation>
    </message>
    <message>
        <source>the Image Factory has no extension %1 for Talos %2</source>
        <translation>la Image Factory non ha l&apos;estensione %1 per Talos %2</translation>
    </message>
    <message>
        <source>did you mean %1?</source>
        <translation>intendevi %1?</translation>
    </message>
    <message>
        <source>a Talos patch needs a secret, and %1 has no “%2”; %3</source>
        <translation>una patch di Talos richiede un segreto, e %1 non contiene “%2”; %3</translation>
    </message>
    <message>
        <source>%1 started its previous image again, so the upgrade stops. Check its console, change extensions or kernelArgs, and deploy again</source>
        <translation>%1 si è riavviata con l&apos;immagine precedente, quindi l&apos;aggiornamento si ferma. Controlla la sua console, modifica extensions o kernelArgs ed esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>The Image Factory %1 did not list the extensions of Talos %2.</source>
        <translation>La Image Factory %1 non ha elencato le estensioni di Talos %2.</translation>
    </message>
    <message>
        <source>The cluster needs its own age key to decrypt the secrets of applications and charts.</source>
        <translation>Il cluster ha bisogno di una propria chiave age per decifrare i segreti di applicazioni e chart.</translation>
    </message>
    <message>
        <source>the host %1 has no device in the resource mapping %2</source>
        <translation>l&apos;host %1 non ha dispositivi nella mappatura di risorse %2</translation>
    </message>
    <message>
        <source>the resource mapping %2 does not match the hardware of %1: %3</source>
        <translation>la mappatura di risorse %2 non corrisponde all&apos;hardware di %1: %3</translation>
    </message>
    <message>
        <source>the resource mapping %1 is for mediated devices, which Castello cannot attach</source>
        <translation>la mappatura di risorse %1 è per dispositivi mediati, che Castello non può collegare</translation>
    </message>
    <message>
        <source>use a mapping of whole devices or of SR-IOV functions</source>
        <translation>usa una mappatura di dispositivi interi o di funzioni SR-IOV</translation>
    </message>
    <message numerus="yes">
        <source>the resource mapping %2 has %n device(s) on %1, too few for: %3</source>
        <translation>
            <numerusform>la mappatura di risorse %2 ha %n dispositivo su %1, insufficiente per: %3</numerusform>
            <numerusform>la mappatura di risorse %2 ha %n dispositivi su %1, insufficienti per: %3</numerusform>
        </translation>
    </message>
    <message>
        <source>VM %1 did not arrive on %2; see its tasks and HA rules in Proxmox, and migrate again</source>
        <translation>La VM %1 non è arrivata su %2; controlla i suoi task e le regole HA in Proxmox, poi migra di nuovo</translation>
    </message>
    <message>
        <source>Media server</source>
        <translation>Media server</translation>
    </message>
    <message>
        <source>GPU, Tailscale, raw disk</source>
        <translation>GPU, Tailscale, disco raw</translation>
    </message>
    <message>
        <source>GPU worker, %1</source>
        <translation>Worker GPU, %1</translation>
    </message>
    <message>
        <source>A worker with the drivers for this GPU. It gets its device from the resource mapping “gpu”.</source>
        <translation>Un worker con i driver per questa GPU. Riceve il dispositivo dalla mappatura di risorse “gpu”.</translation>
    </message>
    <message>
        <source>Joins a group, or all machines, to your tailnet. The auth key stays in the key store.</source>
        <translation>Collega un gruppo, o tutte le macchine, alla tua tailnet. La chiave di autenticazione resta nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Raw disk %1, %2</source>
        <translation>Disco raw %1, %2</translation>
    </message>
    <message>
        <source>Disk %1, %2</source>
        <translation>Disco %1, %2</translation>
    </message>
    <message>
        <source>Extensions: %1</source>
        <translation>Estensioni: %1</translation>
    </message>
    <message>
        <source>Kernel arguments: %1</source>
        <translation>Argomenti del kernel: %1</translation>
    </message>
    <message>
        <source>%1 runs on %2, but the castle places it on %3. Use “Migrate a machine” to move it there.</source>
        <translation>%1 è in esecuzione su %2, ma il castello la colloca su %3. Usa “Migra una macchina” per spostarla lì.</translation>
    </message>
    <message>
        <source>moves from %1</source>
        <translation>migra da %1</translation>
    </message>
    <message>
        <source>proxy %1</source>
        <translation>proxy %1</translation>
    </message>
    <message>
        <source>Behind a tunnel</source>
        <translation>Dietro un tunnel</translation>
    </message>
    <message>
        <source>tunnel</source>
        <translation>tunnel</translation>
    </message>
    <message>
        <source>The castle has no machine “%1”; its machines are: %2</source>
        <translation>Il castello non ha una macchina “%1”; le sue macchine sono: %2</translation>
    </message>
    <message>
        <source>The castle has other changes that are not deployed; nothing was done</source>
        <translation>Il castello ha altre modifiche di cui non è stato eseguito il deploy; non è stato fatto nulla</translation>
    </message>
    <message>
        <source>Machines in a cloud cannot be migrated</source>
        <translation>Le macchine in un cloud non si possono migrare</translation>
    </message>
    <message>
        <source>Enter a name, such as data, to add a disk to each machine. Then set its size, storage and format.</source>
        <translation>Inserisci un nome, per esempio data, per aggiungere un disco a ogni macchina. Poi imposta dimensione, storage e formato.</translation>
    </message>
    <message>
        <source>New data disk</source>
        <translation>Nuovo disco dati</translation>
    </message>
    <message>
        <source>%1 was not changed, because another program has it open. Close that program, or wait for the virus scanner or sync client, and try again</source>
        <translation>%1 non è stato modificato perché è aperto in un altro programma. Chiudi quel programma, oppure attendi l’antivirus o il client di sincronizzazione, e riprova</translation>
    </message>
    <message>
        <source>Windows Credential Manager failed. It needs a desktop session, and an entry can hold about 18 KB. To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation>Errore di Gestione credenziali di Windows. Richiede una sessione desktop e una voce può contenere circa 18 KB. Per usare invece un file con passphrase, sceglilo nelle Impostazioni della finestra o passa --keys file:PERCORSO</translation>
    </message>
    <message>
        <source>The macOS keychain cannot be used. Unlock the login keychain in Keychain Access. To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation>Impossibile usare il portachiavi di macOS. Sblocca il portachiavi login in Accesso Portachiavi. Per usare invece un file con passphrase, sceglilo nelle Impostazioni della finestra o passa --keys file:PERCORSO</translation>
    </message>
    <message>
        <source>OpenTofu can use the simulated lab only on Linux. On this system, programs written in Go ignore SSL_CERT_FILE and reject the lab&apos;s certificate.</source>
        <translation>OpenTofu può usare il laboratorio simulato solo su Linux. Su questo sistema i programmi scritti in Go ignorano SSL_CERT_FILE e rifiutano il certificato del laboratorio.</translation>
    </message>
    <message>
        <source>Press Enter to close this window.</source>
        <translation>Premi Invio per chiudere questa finestra.</translation>
    </message>
    <message>
        <source>Reachable only from %1: %2.</source>
        <translation>Raggiungibili solo da %1: %2.</translation>
    </message>
    <message>
        <source>Access to ports 80 and 443 changes</source>
        <translation>L&apos;accesso alle porte 80 e 443 cambia</translation>
    </message>
    <message>
        <source>the running load balancer keeps its addresses, because AWS cannot change them. The new elasticIps take effect after a destroy and a deploy</source>
        <translation>il load balancer attivo mantiene i suoi indirizzi, perché AWS non può cambiarli. I nuovi elasticIps valgono dopo una distruzione e un deploy</translation>
    </message>
    <message>
        <source>Traefik&apos;s HelmRelease does not accept the PROXY protocol, so applications and allow-lists see the load balancer&apos;s private address instead of the visitor&apos;s</source>
        <translation>la HelmRelease di Traefik non accetta il protocollo PROXY, quindi applicazioni e allow-list vedono l&apos;indirizzo privato del load balancer invece di quello del visitatore</translation>
    </message>
    <message>
        <source>every Ingress becomes public, also those meant for your home network; list the networks that may reach ports 80 and 443</source>
        <translation>ogni Ingress diventa pubblico, anche quelli pensati per la rete di casa; elenca le reti che possono raggiungere le porte 80 e 443</translation>
    </message>
    <message numerus="yes">
        <source>%n instance(s) with disks</source>
        <translation>
            <numerusform>%n istanza con dischi</numerusform>
            <numerusform>%n istanze con dischi</numerusform>
        </translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt cannot reach port 80, so HTTP-01 challenges fail; set components.certManager.challenge to a DNS provider</source>
        <translation>Let&apos;s Encrypt non raggiunge la porta 80, quindi le challenge HTTP-01 falliscono; imposta components.certManager.challenge su un provider DNS</translation>
    </message>
    <message>
        <source>The load balancer needs its own IPv4 address in each zone; list one Elastic IP for each of the zones %1</source>
        <translation>Il load balancer richiede un proprio indirizzo IPv4 in ogni zona; elenca un Elastic IP per ciascuna delle zone %1</translation>
    </message>
    <message>
        <source>%1. Under full CPU load, CPU credits add up to $%2 a month</source>
        <translation>%1. A pieno carico, i crediti CPU aggiungono fino a $%2 al mese</translation>
    </message>
    <message>
        <source>line %1: “%2” is missing or invalid</source>
        <translation>riga %1: “%2” manca o non è valido</translation>
    </message>
    <message>
        <source>account %1, region %2</source>
        <translation>account %1, regione %2</translation>
    </message>
    <message>
        <source>more than $%1 a month</source>
        <translation>più di $%1 al mese</translation>
    </message>
    <message>
        <source>about $%1 a month</source>
        <translation>circa $%1 al mese</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2. Restore it from Git, or delete it and check that the castle&apos;s region and credentials are those of the running cluster</source>
        <translation>%1 non è leggibile: %2. Ripristinalo da Git, oppure eliminalo e verifica che la regione e le credenziali del castello siano quelle del cluster attivo</translation>
    </message>
    <message>
        <source>Set providers.%1.region back to %2.</source>
        <translation>Reimposta providers.%1.region a %2.</translation>
    </message>
    <message>
        <source>Use credentials of account %1.</source>
        <translation>Usa credenziali dell&apos;account %1.</translation>
    </message>
    <message>
        <source>the Service %1 is of type ExternalName, which Traefik refuses without allowExternalNameServices</source>
        <translation>il Service %1 è di tipo ExternalName, che Traefik rifiuta senza allowExternalNameServices</translation>
    </message>
    <message>
        <source>Traefik&apos;s own 404 page</source>
        <translation>la pagina 404 di Traefik</translation>
    </message>
    <message>
        <source>Traefik&apos;s HelmRelease is not ready, so the load balancer was left unchanged; deploy again when it is ready</source>
        <translation>la HelmRelease di Traefik non è pronta, quindi il load balancer non è stato modificato; ripeti il deploy quando è pronta</translation>
    </message>
    <message>
        <source>Only the hosts of Ingresses are checked before %1 is destroyed. HTTPRoutes, IngressRoutes and wildcard hosts are not checked.</source>
        <translation>Prima di distruggere %1 vengono verificati solo gli host degli Ingress. HTTPRoute, IngressRoute e host con wildcard non vengono verificati.</translation>
    </message>
    <message>
        <source>To remove the whole cluster, run</source>
        <translation>Per rimuovere l&apos;intero cluster, esegui</translation>
    </message>
    <message>
        <source>These resources exist in %1, and cost %2: %3.</source>
        <translation>Queste risorse esistono in %1 e costano %2: %3.</translation>
    </message>
    <message>
        <source>The profile needs an MFA code, which Castello cannot ask for. Enter it in a terminal, and the AWS CLI keeps the session: %1</source>
        <translation>Il profilo richiede un codice MFA, che Castello non può chiedere. Inseriscilo in un terminale, e la AWS CLI conserva la sessione: %1</translation>
    </message>
    <message>
        <source>The AWS CLI returned no keys for the profile “%1”. %2</source>
        <translation>La AWS CLI non ha restituito chiavi per il profilo “%1”. %2</translation>
    </message>
    <message>
        <source>This AWS account may not create load balancers yet, which is common for new accounts. Ask AWS Support to enable them in %1, then deploy again.</source>
        <translation>Questo account AWS non può ancora creare load balancer, come accade spesso ai nuovi account. Chiedi al supporto AWS di abilitarli in %1, poi ripeti il deploy.</translation>
    </message>
    <message>
        <source>AWS is verifying this account&apos;s first launch in %1. Wait for its e-mail, which can take up to four hours, then deploy again.</source>
        <translation>AWS sta verificando il primo avvio di questo account in %1. Attendi la sua e-mail, che può richiedere fino a quattro ore, poi ripeti il deploy.</translation>
    </message>
    <message>
        <source>The free plan of this AWS account does not include this instance type. Upgrade to the paid plan in the Billing console, or set the group&apos;s instanceType to t3.small or m7i-flex.large.</source>
        <translation>Il piano gratuito di questo account AWS non include questo tipo di istanza. Passa al piano a pagamento nella console Billing, oppure imposta instanceType del gruppo a t3.small o m7i-flex.large.</translation>
    </message>
    <message>
        <source>%1 is not an Elastic IP of this account in %2. Allocate one in the EC2 console, and write its address into elasticIps</source>
        <translation>%1 non è un Elastic IP di questo account in %2. Allocane uno nella console EC2 e scrivi il suo indirizzo in elasticIps</translation>
    </message>
    <message>
        <source>the Elastic IP %1 is in use by %2. Disassociate it, or wait a few minutes if its load balancer was just deleted</source>
        <translation>l&apos;Elastic IP %1 è usato da %2. Dissocialo, oppure attendi qualche minuto se il suo load balancer è appena stato eliminato</translation>
    </message>
    <message>
        <source>AWS terminated the new instance %1, most likely because these credentials may not use the KMS key that encrypts the account&apos;s EBS volumes. Allow kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt* on that key, then deploy again</source>
        <translation>AWS ha terminato la nuova istanza %1, molto probabilmente perché queste credenziali non possono usare la chiave KMS che cifra i volumi EBS dell&apos;account. Consenti kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext e kms:ReEncrypt* su quella chiave, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 does not support UEFI, which the Talos AMI needs</source>
        <translation>%1 non supporta UEFI, che l&apos;AMI di Talos richiede</translation>
    </message>
    <message>
        <source>set the group&apos;s instanceType to a newer type, such as t3.large</source>
        <translation>imposta instanceType del gruppo a un tipo più recente, come t3.large</translation>
    </message>
    <message>
        <source>the AWS credentials belong to %1</source>
        <translation>le credenziali AWS appartengono a %1</translation>
    </message>
    <message>
        <source>Registry login for the image of %1</source>
        <translation>Credenziali del registry per l&apos;immagine di %1</translation>
    </message>
    <message>
        <source>The cluster cannot connect to %1 on port 80, so cert-manager has not asked Let’s Encrypt yet. The DNS record may be missing, or the router may lack NAT loopback.</source>
        <translation>Il cluster non riesce a connettersi a %1 sulla porta 80, quindi cert-manager non ha ancora contattato Let’s Encrypt. Forse manca il record DNS, oppure il router non ha il NAT loopback.</translation>
    </message>
    <message>
        <source>Make the name resolve to Traefik&apos;s address inside your network; cert-manager retries by itself. Or use DNS-01: set components.certManager.challenge.</source>
        <translation>Fai in modo che nella tua rete il nome venga risolto nell&apos;indirizzo di Traefik; cert-manager riprova da solo. Oppure usa DNS-01: imposta components.certManager.challenge.</translation>
    </message>
    <message>
        <source>The cluster reaches %1, but Let’s Encrypt cannot connect to it from the internet. cert-manager waits at least an hour before the next attempt.</source>
        <translation>Il cluster raggiunge %1, ma Let’s Encrypt non riesce a connettersi da internet. cert-manager attende almeno un&apos;ora prima del prossimo tentativo.</translation>
    </message>
    <message>
        <source>Correct the public DNS record and forward port 80 to Traefik, or use DNS-01 with components.certManager.challenge. Then retry</source>
        <translation>Correggi il record DNS pubblico e inoltra la porta 80 a Traefik, oppure usa DNS-01 con components.certManager.challenge. Poi riprova</translation>
    </message>
    <message>
        <source>Placeholder runs</source>
        <translation>Segnaposto attivo</translation>
    </message>
    <message>
        <source>No pod is ready</source>
        <translation>Nessun pod è pronto</translation>
    </message>
    <message>
        <source>Runs %1</source>
        <translation>Esegue %1</translation>
    </message>
    <message>
        <source>%1, no image found</source>
        <translation>%1, nessuna immagine</translation>
    </message>
    <message>
        <source>%1, the newest</source>
        <translation>%1, la più recente</translation>
    </message>
    <message>
        <source>%1, newest is %2</source>
        <translation>%1, la più recente è %2</translation>
    </message>
    <message>
        <source>Flux cannot list the tags of %1.</source>
        <translation>Flux non riesce a elencare i tag di %1.</translation>
    </message>
    <message>
        <source>The registry refuses the login for %1, or the image does not exist yet.</source>
        <translation>Il registry rifiuta le credenziali per %1, oppure l&apos;immagine non esiste ancora.</translation>
    </message>
    <message>
        <source>The image %1 is private, or does not exist yet.</source>
        <translation>L&apos;immagine %1 è privata o non esiste ancora.</translation>
    </message>
    <message>
        <source>Add the deploy key to the workloads repository again, with write access</source>
        <translation>Aggiungi di nuovo la deploy key al repository dei workload, con accesso in scrittura</translation>
    </message>
    <message>
        <source>Flux cannot write the new version to the workloads repository.</source>
        <translation>Flux non riesce a scrivere la nuova versione nel repository dei workload.</translation>
    </message>
    <message>
        <source>Somebody suspended Flux&apos;s image automation.</source>
        <translation>L&apos;automazione delle immagini di Flux è stata sospesa.</translation>
    </message>
    <message>
        <source>No tag of %1 has the form %2-COMMIT-SECONDS.</source>
        <translation>Nessun tag di %1 ha la forma %2-COMMIT-SECONDI.</translation>
    </message>
    <message>
        <source>Push to the branch %1 with the workflow that Castello generates, or correct apps.%2.follow.</source>
        <translation>Esegui un push sul branch %1 con il workflow generato da Castello, oppure correggi apps.%2.follow.</translation>
    </message>
    <message>
        <source>Set apps.%1.port to the port on which the image listens.</source>
        <translation>Imposta apps.%1.port sulla porta su cui l&apos;immagine è in ascolto.</translation>
    </message>
    <message>
        <source>Set apps.%1.port to the port on which the image listens, and check its healthPath.</source>
        <translation>Imposta apps.%1.port sulla porta su cui l&apos;immagine è in ascolto, e controlla il suo healthPath.</translation>
    </message>
    <message>
        <source>The name of an image cannot have capital letters</source>
        <translation>Il nome di un&apos;immagine non può contenere lettere maiuscole</translation>
    </message>
    <message>
        <source>%1 listens on port 80 unless it is configured otherwise, but apps.%2.port is %3</source>
        <translation>%1 è in ascolto sulla porta 80, salvo diversa configurazione, ma apps.%2.port è %3</translation>
    </message>
    <message>
        <source>Set the port to 80.</source>
        <translation>Imposta la porta a 80.</translation>
    </message>
    <message>
        <source>This is not a registry login; name a key store entry that starts with “registry”, such as registry-blog</source>
        <translation>Queste non sono credenziali di un registry; indica una voce dell&apos;archivio delle chiavi che inizia con “registry”, come registry-blog</translation>
    </message>
    <message>
        <source>The image of %1 is pulled without its login, because the cluster has no SOPS key</source>
        <translation>L&apos;immagine di %1 viene scaricata senza credenziali, perché il cluster non ha una chiave SOPS</translation>
    </message>
    <message>
        <source>Let’s Encrypt issues no certificate for %1, because it is not in a public domain; use a name in a domain that you own</source>
        <translation>Let’s Encrypt non emette certificati per %1, perché non è in un dominio pubblico; usa un nome di un tuo dominio</translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the login for the image of %2</source>
        <translation>la voce “%1” dell&apos;archivio delle chiavi viene scritta in Git, cifrata con SOPS, come credenziali per l&apos;immagine di %2</translation>
    </message>
    <message>
        <source>%1 is not deployed, or its secrets are not on this computer</source>
        <translation>il deploy di %1 non è stato eseguito, oppure i suoi segreti non sono su questo computer</translation>
    </message>
    <message>
        <source>There is no certificate “%1”. The cluster has: %2</source>
        <translation>Il certificato “%1” non esiste. Il cluster ha: %2</translation>
    </message>
    <message>
        <source>none</source>
        <comment>certificates</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>No certificate has a failed attempt to retry.</source>
        <translation>Nessun certificato ha un tentativo fallito da ripetere.</translation>
    </message>
    <message>
        <source>Add the Containerfile, nginx.conf and the workflow to the repository of %1, and push to %2.</source>
        <translation>Aggiungi Containerfile, nginx.conf e il workflow al repository di %1, ed esegui il push su %2.</translation>
    </message>
    <message>
        <source>After the first push, make %1 public, or give the application a registry login.</source>
        <translation>Dopo il primo push, rendi pubblica %1, oppure assegna all&apos;applicazione le credenziali del registry.</translation>
    </message>
    <message>
        <source>DNS record</source>
        <translation>Record DNS</translation>
    </message>
    <message>
        <source>Point %1 at the load balancer or its Elastic IP.</source>
        <translation>Fai puntare %1 al load balancer o al suo Elastic IP.</translation>
    </message>
    <message>
        <source>Point %1 at your router&apos;s public address.</source>
        <translation>Fai puntare %1 all&apos;indirizzo pubblico del tuo router.</translation>
    </message>
    <message>
        <source>Router</source>
        <translation>Router</translation>
    </message>
    <message>
        <source>Forward ports 80 and 443 to %1.</source>
        <translation>Inoltra le porte 80 e 443 a %1.</translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation>Chiave di deploy</translation>
    </message>
    <message>
        <source>Image: %1</source>
        <translation>Immagine: %1</translation>
    </message>
    <message>
        <source>the network address</source>
        <translation>l&apos;indirizzo di rete</translation>
    </message>
    <message>
        <source>the virtual IP (VIP)</source>
        <translation>l&apos;IP virtuale (VIP)</translation>
    </message>
    <message>
        <source>the address range of “%1”</source>
        <translation>l&apos;intervallo di indirizzi di “%1”</translation>
    </message>
    <message>
        <source>“%1” is not a machine of this group; its machines are %2-1, %2-2 and so on</source>
        <translation>“%1” non è una macchina di questo gruppo; le sue macchine sono %2-1, %2-2 e così via</translation>
    </message>
    <message>
        <source>“%1” is not a valid apiVersion for a castle file; use castello/v1</source>
        <translation>“%1” non è un apiVersion valido per un file di castello; usa castello/v1</translation>
    </message>
    <message>
        <source>Allowed here: %1.</source>
        <translation>Qui sono ammessi: %1.</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>una stringa</translation>
    </message>
    <message>
        <source>“%1” must be a string, but YAML reads %2 as another type; put the value in quotes</source>
        <translation>“%1” deve essere una stringa, ma YAML legge %2 come un altro tipo; metti il valore tra virgolette</translation>
    </message>
    <message>
        <source>a single value</source>
        <translation>un singolo valore</translation>
    </message>
    <message>
        <source>“%1” is not a valid value for “%2”; use one of: %3</source>
        <translation>“%1” non è un valore valido per “%2”; usa uno tra: %3</translation>
    </message>
    <message>
        <source>the disk encryption key server</source>
        <translation>il server delle chiavi di cifratura dei dischi</translation>
    </message>
    <message>
        <source>“%1” is not a UUID; castello new generates one</source>
        <translation>“%1” non è un UUID; castello new ne genera uno</translation>
    </message>
    <message>
        <source>“%1” is not a valid host; use the form provider/host, for example home/%2</source>
        <translation>“%1” non è un host valido; usa la forma provider/host, per esempio home/%2</translation>
    </message>
    <message>
        <source>This patch is not valid YAML: line %1: %2</source>
        <translation>Questa patch non è YAML valido: riga %1: %2</translation>
    </message>
    <message>
        <source>A patch must be a fragment of a Talos machine config, for example {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</source>
        <translation>Una patch deve essere un frammento di una machine config di Talos, per esempio {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</translation>
    </message>
    <message>
        <source>Restore the missing file or folder, or remove the reference to it.</source>
        <translation>Ripristina il file o la cartella mancante, oppure rimuovi il riferimento.</translation>
    </message>
    <message>
        <source>%1 cannot be built: a file is not valid YAML</source>
        <translation>La build di %1 non riesce: un file non è YAML valido</translation>
    </message>
    <message>
        <source>Set spec.decryption to the provider sops and the Secret that holds the key, or start kustomize-controller with --sops-age-secret.</source>
        <translation>Imposta in spec.decryption il provider sops e il Secret che contiene la chiave, oppure avvia kustomize-controller con --sops-age-secret.</translation>
    </message>
    <message>
        <source>%1 applies %2 before %3, which provides its CRD, can be installed; on a new cluster, reconciliation stops here unless something else installs the CRDs</source>
        <translation>%1 applica %2 prima che si possa installare %3, che ne fornisce la CRD; su un nuovo cluster la riconciliazione si ferma qui, a meno che le CRD siano installate in altro modo</translation>
    </message>
    <message>
        <source>%1 applies %2 while the webhook of %3 may not be ready yet</source>
        <translation>%1 applica %2 quando il webhook di %3 potrebbe non essere ancora pronto</translation>
    </message>
    <message>
        <source>%1 applies %2 while %3 may not have installed its CRD yet</source>
        <translation>%1 applica %2 quando %3 potrebbe non averne ancora installato la CRD</translation>
    </message>
    <message>
        <source>%1 becomes Ready before its HelmRelease does; set “wait: true” on that Kustomization.</source>
        <translation>%1 diventa Ready prima della sua HelmRelease; imposta “wait: true” su quella Kustomization.</translation>
    </message>
    <message>
        <source>%1 applies %2 without waiting for %3, which provides its CRD; on a new cluster, reconciliation fails until it is retried</source>
        <translation>%1 applica %2 senza attendere %3, che ne fornisce la CRD; su un nuovo cluster la riconciliazione fallisce finché non viene ritentata</translation>
    </message>
    <message>
        <source>Restore the dependency, or remove it from dependsOn.</source>
        <translation>Ripristina la dipendenza, oppure rimuovila da dependsOn.</translation>
    </message>
    <message>
        <source>Circular dependency: %1</source>
        <translation>Dipendenza circolare: %1</translation>
    </message>
    <message>
        <source>Remove one dependsOn entry. With “wait: true”, a Kustomization also waits for the Kustomizations that it applies.</source>
        <translation>Rimuovi una voce di dependsOn. Con “wait: true” una Kustomization attende anche le Kustomization che applica.</translation>
    </message>
    <message>
        <source>“%1” is not a file; specify a castle file</source>
        <translation>“%1” non è un file; indica un file di castello</translation>
    </message>
    <message>
        <source>There is no file “%1”; check the name, or create a castle with castello new</source>
        <translation>Il file “%1” non esiste; controlla il nome o crea un castello con castello new</translation>
    </message>
    <message>
        <source>“%1” could not be read completely</source>
        <translation>Impossibile leggere “%1” per intero</translation>
    </message>
    <message>
        <source>“%1” is larger than 4 MiB, the limit for a castle file</source>
        <translation>“%1” supera 4 MiB, il limite per un file di castello</translation>
    </message>
    <message>
        <source>“%1” is not a text file; open a castle file (*.castle.yaml)</source>
        <translation>“%1” non è un file di testo; apri un file di castello (*.castle.yaml)</translation>
    </message>
    <message>
        <source>“%1” is not encoded in UTF-8; save it as UTF-8</source>
        <translation>“%1” non è codificato in UTF-8; salvalo in UTF-8</translation>
    </message>
    <message>
        <source>The text has changed since the edit “%1”, so that edit cannot be applied</source>
        <translation>Il testo è cambiato dopo la modifica “%1”, che quindi non si può applicare</translation>
    </message>
    <message>
        <source>There is no folder “%1”; create it, or save elsewhere</source>
        <translation>La cartella “%1” non esiste; creala, o salva altrove</translation>
    </message>
    <message>
        <source>“%1” was not saved, and the file is unchanged; check the free disk space</source>
        <translation>“%1” non è stato salvato e il file è invariato; controlla lo spazio libero sul disco</translation>
    </message>
    <message>
        <source>“%1” cannot be changed without affecting other values; edit the YAML by hand</source>
        <translation>“%1” non si può modificare senza alterare altri valori; modifica il file YAML a mano</translation>
    </message>
    <message>
        <source>“%1” already exists; choose another name</source>
        <translation>“%1” esiste già; scegli un altro nome</translation>
    </message>
    <message>
        <source>Enter pairs in the form name=value, name=value</source>
        <translation>Inserisci le coppie nella forma nome=valore, nome=valore</translation>
    </message>
    <message>
        <source>“%1” is not valid here. %2</source>
        <translation>“%1” non è valido qui. %2</translation>
    </message>
    <message>
        <source>“%1” is not valid here. Use a value such as %2.</source>
        <comment>value, examples</comment>
        <translation>“%1” non è valido qui. Usa un valore come %2.</translation>
    </message>
    <message>
        <source>The YAML has errors and cannot be read; correct it in the text view first</source>
        <translation>Il file YAML contiene errori e non si può leggere; correggilo prima nella vista del testo</translation>
    </message>
    <message>
        <source>The patch file “%1” is missing or cannot be read; its path is relative to the castle file</source>
        <translation>Il file di patch “%1” non esiste o non è leggibile; il percorso è relativo al file del castello</translation>
    </message>
    <message>
        <source>“%1” is larger than 1 MiB, the limit for a patch</source>
        <translation>“%1” supera 1 MiB, il limite per una patch</translation>
    </message>
    <message>
        <source>“%1” is not valid YAML: line %2: %3</source>
        <translation>“%1” non è YAML valido: riga %2: %3</translation>
    </message>
    <message>
        <source>“%1” is not a fragment of a Talos machine config</source>
        <translation>“%1” non è un frammento di una machine config di Talos</translation>
    </message>
    <message>
        <source>Save the castle first: the path “%1” is relative to the castle file</source>
        <translation>Salva prima il castello: il percorso “%1” è relativo al file del castello</translation>
    </message>
    <message>
        <source>Line %1 of “%2” seems to contain a secret in plaintext; remove it</source>
        <translation>La riga %1 di “%2” sembra contenere un segreto in chiaro; rimuovilo</translation>
    </message>
    <message>
        <source>%1 points outside %2, directly or through a symbolic link, so Castello does not use it. Keep the file in that folder. If you did not write this castle, do not trust it</source>
        <translation>%1 punta fuori da %2, direttamente o tramite un link simbolico, quindi Castello non lo usa. Tieni il file in quella cartella. Se non hai scritto tu questo castello, non fidarti</translation>
    </message>
    <message>
        <source>Castello cannot edit individual values in this YAML; edit it by hand</source>
        <translation>Castello non può modificare i singoli valori di questo YAML; modificalo a mano</translation>
    </message>
    <message>
        <source>The YAML is nested too deeply</source>
        <translation>Il file YAML ha troppi livelli di annidamento</translation>
    </message>
    <message numerus="yes">
        <source>The network “%1” has no free addresses for %n more machine(s); enlarge it, or free addresses that other items use</source>
        <translation>
            <numerusform>La rete “%1” non ha indirizzi liberi per %n macchina in più; ingrandiscila, o libera indirizzi usati da altri elementi</numerusform>
            <numerusform>La rete “%1” non ha indirizzi liberi per %n macchine in più; ingrandiscila, o libera indirizzi usati da altri elementi</numerusform>
        </translation>
    </message>
    <message>
        <source>The name “%1” would change the order of a group&apos;s networks, and therefore the MAC addresses of its machines; choose a name that keeps the alphabetical order</source>
        <translation>Il nome “%1” cambierebbe l&apos;ordine delle reti di un gruppo, e quindi gli indirizzi MAC delle sue macchine; scegli un nome che mantenga l&apos;ordine alfabetico</translation>
    </message>
    <message>
        <source>“%1” is not a valid name; use lowercase letters, digits and dashes</source>
        <translation>“%1” non è un nome valido; usa lettere minuscole, cifre e trattini</translation>
    </message>
    <message>
        <source>This item cannot be renamed</source>
        <translation>Questo elemento non si può rinominare</translation>
    </message>
    <message>
        <source>manifests get comments that tell editors which schema to use</source>
        <translation>ai manifest vengono aggiunti commenti che indicano agli editor quale schema usare</translation>
    </message>
    <message>
        <source>%1 configures Renovate, if you choose to use it; versions that Renovate updates are copied into the castle file</source>
        <translation>%1 configura Renovate, se decidi di usarlo; le versioni aggiornate da Renovate vengono copiate nel file del castello</translation>
    </message>
    <message>
        <source>your own apps now wait only for storage and ingress, and Flux no longer prunes their PVCs, namespaces and CRDs: delete those with kubectl</source>
        <translation>le tue applicazioni ora attendono solo storage e ingress, e Flux non esegue più il prune dei loro PVC, namespace e CRD: eliminali con kubectl</translation>
    </message>
    <message>
        <source>Longhorn now runs its checks before an upgrade</source>
        <translation>Longhorn ora esegue i suoi controlli prima di un aggiornamento</translation>
    </message>
    <message>
        <source>new backups are labelled with the castle ID, so that a restore does not use the backups of another castle</source>
        <translation>i nuovi backup hanno una label con l&apos;ID del castello, così un ripristino non usa i backup di un altro castello</translation>
    </message>
    <message>
        <source>Traefik&apos;s pods are restarted: Traefik now redirects to HTTPS only if cert-manager is installed, and the redirect is permanent only with production certificates</source>
        <translation>i pod di Traefik vengono riavviati: ora Traefik reindirizza a HTTPS solo se cert-manager è installato, e il redirect è permanente solo con certificati di produzione</translation>
    </message>
    <message>
        <source>cert-manager&apos;s pods are restarted: cert-manager now checks DNS challenges with public resolvers instead of your router</source>
        <translation>i pod di cert-manager vengono riavviati: ora cert-manager verifica le challenge DNS con resolver pubblici anziché con il tuo router</translation>
    </message>
    <message>
        <source>Cilium&apos;s agents are restarted once: they get the SYSLOG capability (also in the control planes&apos; configs) and a chart source that avoids this restart on new clusters</source>
        <translation>gli agent di Cilium vengono riavviati una volta: ricevono la capability SYSLOG (anche nelle configurazioni dei control plane) e una sorgente del chart che evita questo riavvio sui nuovi cluster</translation>
    </message>
    <message>
        <source>OpenTofu&apos;s Talos provider 0.11 supports machine configs only up to contract v1.13, but this castle uses %1</source>
        <translation>Il provider Talos 0.11 di OpenTofu supporta le machine config solo fino al contratto v1.13, ma questo castello usa %1</translation>
    </message>
    <message>
        <source>Castello cannot generate an OpenTofu project for %1</source>
        <translation>Castello non può generare un progetto OpenTofu per %1</translation>
    </message>
    <message>
        <source>Degraded volumes that may lose their last healthy replica: %1.</source>
        <translation>Volumi degradati che potrebbero perdere l&apos;ultima replica integra: %1.</translation>
    </message>
    <message>
        <source>Workloads with no pod until one starts on another node: %1.</source>
        <translation>Workload senza pod finché non ne parte uno su un altro nodo: %1.</translation>
    </message>
    <message>
        <source>Workloads with fewer replicas: %1.</source>
        <translation>Workload con meno repliche: %1.</translation>
    </message>
    <message>
        <source>Castello does not know which pods are affected.</source>
        <translation>Castello non sa quali pod sono coinvolti.</translation>
    </message>
    <message>
        <source>No application pod is affected.</source>
        <translation>Nessun pod applicativo è coinvolto.</translation>
    </message>
    <message>
        <source>If the cluster is lost, the next deploy creates this PVC empty.</source>
        <translation>Se il cluster va perso, il prossimo deploy crea questo PVC vuoto.</translation>
    </message>
    <message>
        <source>At %1, Let’s Encrypt reached a server that is not this cluster. cert-manager waits at least an hour before the next attempt.</source>
        <translation>Su %1 Let’s Encrypt ha raggiunto un server diverso da questo cluster. cert-manager attende almeno un&apos;ora prima del prossimo tentativo.</translation>
    </message>
    <message numerus="yes">
        <source>Addresses: all %n machine(s) kept their static addresses. With new DHCP leases, the etcd members would have lost contact with each other.</source>
        <translation>
            <numerusform>Indirizzi: la macchina ha mantenuto il suo indirizzo statico. Con nuovi lease DHCP, i membri di etcd non si sarebbero più raggiunti.</numerusform>
            <numerusform>Indirizzi: tutte le %n macchine hanno mantenuto il loro indirizzo statico. Con nuovi lease DHCP, i membri di etcd non si sarebbero più raggiunti.</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses: these machines depend on DHCP, or did not keep their address: %1</source>
        <translation>Indirizzi: queste macchine dipendono dal DHCP o non hanno mantenuto il loro indirizzo: %1</translation>
    </message>
    <message>
        <source>%1, available</source>
        <translation>%1, disponibile</translation>
    </message>
    <message>
        <source>%1, unavailable</source>
        <translation>%1, non risponde</translation>
    </message>
    <message>
        <source>This Flux resource does not apply changes from Git; running workloads stay up.</source>
        <translation>Questa risorsa Flux non applica le modifiche da Git; i workload in esecuzione restano attivi.</translation>
    </message>
    <message>
        <source>Reconciliation was suspended.</source>
        <translation>La riconciliazione è stata sospesa.</translation>
    </message>
    <message>
        <source>Flux cannot reconcile this resource.</source>
        <translation>Flux non riesce a riconciliare questa risorsa.</translation>
    </message>
    <message>
        <source>Check that the certificate&apos;s DNS names point to the cluster, or that the DNS token is valid; the certificate&apos;s events show what was refused.</source>
        <translation>Verifica che i nomi DNS del certificato puntino al cluster, o che il token DNS sia valido; gli eventi del certificato mostrano che cosa è stato rifiutato.</translation>
    </message>
    <message>
        <source>Browsers and other clients reject HTTPS connections to %1.</source>
        <translation>I browser e gli altri client rifiutano le connessioni HTTPS a %1.</translation>
    </message>
    <message>
        <source>The certificate&apos;s renewal is more than a day overdue.</source>
        <translation>Il rinnovo del certificato è in ritardo da più di un giorno.</translation>
    </message>
    <message>
        <source>The certificate has not been issued.</source>
        <translation>Il certificato non è stato emesso.</translation>
    </message>
    <message>
        <source>PVC</source>
        <comment>health</comment>
        <translation>PVC</translation>
    </message>
    <message>
        <source>Image updates</source>
        <comment>health</comment>
        <translation>Aggiornamenti immagine</translation>
    </message>
    <message>
        <source>This castle is not deployed.</source>
        <translation>Il deploy di questo castello non è stato eseguito.</translation>
    </message>
    <message>
        <source>The resource is not becoming ready.</source>
        <translation>La risorsa non diventa pronta.</translation>
    </message>
    <message>
        <source>The resource is not running, or is only partly running.</source>
        <translation>La risorsa non è in esecuzione, o lo è solo in parte.</translation>
    </message>
    <message>
        <source>The provider&apos;s server has lost power or its network connection, or is unreachable from this computer.</source>
        <translation>Il server del provider è senza corrente o senza rete, oppure non è raggiungibile da questo computer.</translation>
    </message>
    <message>
        <source>Check that the server is on, and that this computer is connected to its network.</source>
        <translation>Verifica che il server sia acceso e che questo computer sia collegato alla sua rete.</translation>
    </message>
    <message>
        <source>The provider&apos;s server responds, but does not list its hosts and VMs.</source>
        <translation>Il server del provider risponde, ma non elenca i suoi host e le sue VM.</translation>
    </message>
    <message>
        <source>The status of its hosts and VMs is unknown, and nothing can be deployed on this provider.</source>
        <translation>Lo stato dei suoi host e delle sue VM è sconosciuto, e su questo provider non si può eseguire alcun deploy.</translation>
    </message>
    <message>
        <source>Power on the host, or check its cables; the VMs start with the host.</source>
        <translation>Accendi l&apos;host o controlla i cavi; le VM si avviano insieme all&apos;host.</translation>
    </message>
    <message>
        <source>Restore the network connection between the hosts.</source>
        <translation>Ripristina la connessione di rete tra gli host.</translation>
    </message>
    <message>
        <source>%1 is not running correctly.</source>
        <translation>%1 non funziona correttamente.</translation>
    </message>
    <message>
        <source>Check the service&apos;s log for the cause; the kernel log shows what the service is waiting for.</source>
        <translation>Cerca la causa nel log del servizio; il log del kernel mostra che cosa sta attendendo.</translation>
    </message>
    <message>
        <source>Bring the host back online.</source>
        <translation>Riporta online l&apos;host.</translation>
    </message>
    <message>
        <source>The machine&apos;s VM was deleted, or no longer has the castle&apos;s ownership tags.</source>
        <translation>La VM della macchina è stata eliminata, o non ha più i tag di proprietà del castello.</translation>
    </message>
    <message>
        <source>Review the plan: a deploy recreates the VM, or reports why it cannot.</source>
        <translation>Controlla il piano: un deploy ricrea la VM, oppure indica che cosa lo impedisce.</translation>
    </message>
    <message>
        <source>Neither the machine nor its provider responds.</source>
        <translation>Non rispondono né la macchina né il suo provider.</translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not respond: it is still booting, is hung, or has lost its network connection.</source>
        <translation>La VM è in esecuzione, ma Talos non risponde: si sta ancora avviando, è bloccato o ha perso la connessione di rete.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console; if Talos is hung, restart the VM.</source>
        <translation>Apri la console della VM; se Talos è bloccato, riavvia la VM.</translation>
    </message>
    <message>
        <source>The kubelet cannot reach the Kubernetes API, or the pod network is not up.</source>
        <translation>Il kubelet non raggiunge l&apos;API di Kubernetes, oppure la rete dei pod non è attiva.</translation>
    </message>
    <message>
        <source>Check the kubelet&apos;s log for the cause; if the machine has just started, wait a minute.</source>
        <translation>Cerca la causa nel log del kubelet; se la macchina si è appena avviata, attendi un minuto.</translation>
    </message>
    <message>
        <source>Limit the pods that use the most memory, or give the machine&apos;s group more memory. This command lists the pods</source>
        <translation>Limita i pod che usano più memoria, oppure assegna più memoria al gruppo della macchina. Questo comando elenca i pod</translation>
    </message>
    <message>
        <source>The kubelet evicts pods, and no new pods are scheduled on this node.</source>
        <translation>Il kubelet esegue l&apos;eviction dei pod, e su questo nodo non vengono schedulati nuovi pod.</translation>
    </message>
    <message>
        <source>The node is Ready in Kubernetes, but its Talos API is unreachable from this computer.</source>
        <translation>Il nodo è Ready in Kubernetes, ma la sua API Talos non è raggiungibile da questo computer.</translation>
    </message>
    <message>
        <source>Allow this computer to reach port 50000 of the machine; if the machine has just hung, open its console.</source>
        <translation>Consenti a questo computer di raggiungere la porta 50000 della macchina; se la macchina si è appena bloccata, apri la sua console.</translation>
    </message>
    <message>
        <source>Castello cannot show the machine&apos;s services and logs, or change its config.</source>
        <translation>Castello non può mostrare i servizi e i log della macchina, né modificarne la configurazione.</translation>
    </message>
    <message>
        <source>Talos is running, but Kubernetes has no node with this name.</source>
        <translation>Talos è in esecuzione, ma Kubernetes non ha un nodo con questo nome.</translation>
    </message>
    <message>
        <source>If the machine has just started, wait. Otherwise check the kubelet&apos;s log for the cause; a restart registers the node again.</source>
        <translation>Se la macchina si è appena avviata, attendi. Altrimenti cerca la causa nel log del kubelet; un riavvio registra di nuovo il nodo.</translation>
    </message>
    <message>
        <source>The node was cordoned.</source>
        <translation>Il nodo è stato messo in cordon.</translation>
    </message>
    <message>
        <source>Uncordon the node when its maintenance is finished.</source>
        <translation>Esegui l&apos;uncordon del nodo al termine della manutenzione.</translation>
    </message>
    <message>
        <source>Nothing runs on this machine; see its host&apos;s status for the consequences.</source>
        <translation>Su questa macchina non è in esecuzione nulla; per le conseguenze vedi lo stato del suo host.</translation>
    </message>
    <message>
        <source>Pods on other nodes cannot use its volumes until the machine is up again or is marked out of service.</source>
        <translation>I pod sugli altri nodi non possono usare i suoi volumi finché la macchina non torna attiva o non viene contrassegnata come fuori servizio.</translation>
    </message>
    <message>
        <source>This member does not count toward etcd&apos;s quorum.</source>
        <translation>Questo membro non conta per il quorum di etcd.</translation>
    </message>
    <message>
        <source>etcd does not respond on %1.</source>
        <translation>etcd non risponde su %1.</translation>
    </message>
    <message>
        <source>Check that the control planes are on and are reachable from this computer.</source>
        <translation>Verifica che i control plane siano accesi e raggiungibili da questo computer.</translation>
    </message>
    <message>
        <source>Castello cannot determine whether etcd has quorum.</source>
        <translation>Castello non può stabilire se etcd ha il quorum.</translation>
    </message>
    <message>
        <source>The Kubernetes API fails to list one kind of object.</source>
        <translation>L&apos;API di Kubernetes non riesce a elencare un tipo di oggetti.</translation>
    </message>
    <message>
        <source>No API server is running, or none is reachable from this computer through the API endpoint.</source>
        <translation>Nessun API server è in esecuzione, oppure nessuno è raggiungibile da questo computer tramite l&apos;endpoint dell&apos;API.</translation>
    </message>
    <message>
        <source>Check the log of kube-apiserver on a control plane for the cause.</source>
        <translation>Cerca la causa nel log di kube-apiserver su un control plane.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds, but is lost if one more member fails.</source>
        <translation>etcd ha %1 voti su %2: il quorum è mantenuto, ma si perde se si guasta un altro membro.</translation>
    </message>
    <message>
        <source>Check the image name, and that the cluster can reach the registry.</source>
        <translation>Controlla il nome dell&apos;immagine e che il cluster raggiunga il registry.</translation>
    </message>
    <message>
        <source>Store a token with read access to the image as the secret “%1”, then deploy</source>
        <translation>Salva nel segreto “%1” un token con accesso in lettura all&apos;immagine, poi esegui il deploy</translation>
    </message>
    <message>
        <source>Flux is not allowed to push the new version: the deploy key is read-only, or the branch is protected.</source>
        <translation>Flux non è autorizzato a eseguire il push della nuova versione: la deploy key è di sola lettura, oppure il branch è protetto.</translation>
    </message>
    <message>
        <source>Delete snapshots or VMs from the storage, or enlarge it.</source>
        <translation>Elimina snapshot o VM dallo storage, oppure ingrandiscilo.</translation>
    </message>
    <message>
        <source>If thin-provisioned storage fills up, every VM on it stalls.</source>
        <translation>Se uno storage con thin provisioning si riempie, tutte le sue VM si bloccano.</translation>
    </message>
    <message>
        <source>Increase systemDisk of the machine&apos;s group and deploy, or find the pods that fill the disk</source>
        <translation>Aumenta systemDisk nel gruppo della macchina ed esegui il deploy, oppure trova i pod che riempiono il disco</translation>
    </message>
    <message>
        <source>Longhorn cannot use the disk: it is not mounted, or it has been replaced.</source>
        <translation>Longhorn non può usare il disco: non è montato, oppure è stato sostituito.</translation>
    </message>
    <message>
        <source>Check that the VM has its data disk; the kernel log shows whether the disk was mounted.</source>
        <translation>Verifica che la VM abbia il suo disco dati; il log del kernel mostra se il disco è stato montato.</translation>
    </message>
    <message>
        <source>The replicas on this disk are unavailable.</source>
        <translation>Le repliche su questo disco non sono disponibili.</translation>
    </message>
    <message>
        <source>Delete snapshots or volumes, or enlarge the data disk of the machine&apos;s group and deploy.</source>
        <translation>Elimina snapshot o volumi, oppure ingrandisci il disco dati nel gruppo della macchina ed esegui il deploy.</translation>
    </message>
    <message>
        <source>No new replicas are placed on this disk, and existing replicas may fail as they grow.</source>
        <translation>Su questo disco non vengono collocate nuove repliche, e quelle esistenti possono guastarsi quando crescono.</translation>
    </message>
    <message>
        <source>Replicas are stored on machines that are down: %1.</source>
        <translation>Alcune repliche si trovano su macchine ferme: %1.</translation>
    </message>
    <message>
        <source>Salvage a replica in the Longhorn UI, or restore a backup.</source>
        <translation>Recupera una replica (salvage) dall&apos;interfaccia di Longhorn, oppure ripristina un backup.</translation>
    </message>
    <message>
        <source>Too few machines have free space for the volume&apos;s replicas.</source>
        <translation>Le macchine con spazio libero per le repliche del volume sono troppo poche.</translation>
    </message>
    <message>
        <source>Add a worker with a data disk, or reduce the number of replicas.</source>
        <translation>Aggiungi un worker con un disco dati, oppure riduci il numero di repliche.</translation>
    </message>
    <message>
        <source>A replica has failed, and Longhorn is rebuilding it.</source>
        <translation>Una replica si è guastata e Longhorn la sta ricostruendo.</translation>
    </message>
    <message>
        <source>Do not restart any machine until the volume is healthy again.</source>
        <translation>Non riavviare alcuna macchina finché il volume non è di nuovo integro.</translation>
    </message>
    <message>
        <source>The volume has no redundancy: if the last replica fails, the data is lost.</source>
        <translation>Il volume non ha ridondanza: se l&apos;ultima replica si guasta, i dati vanno persi.</translation>
    </message>
    <message>
        <source>Check that the backup target is running and allows access from the machines; if its keys have changed, deploy again.</source>
        <translation>Verifica che la destinazione dei backup sia attiva e consenta l&apos;accesso alle macchine; se le sue chiavi sono cambiate, ripeti il deploy.</translation>
    </message>
    <message>
        <source>No volumes are backed up, and Castello refuses to destroy the cluster.</source>
        <translation>Non viene eseguito il backup di alcun volume, e Castello rifiuta di distruggere il cluster.</translation>
    </message>
    <message>
        <source>Increase the storage request of the PVC, or delete data.</source>
        <translation>Aumenta lo spazio richiesto dal PVC, oppure elimina dei dati.</translation>
    </message>
    <message>
        <source>last snapshot: %1</source>
        <translation>ultimo snapshot: %1</translation>
    </message>
    <message>
        <source>An etcd snapshot is scheduled every %1, but is overdue.</source>
        <translation>È previsto uno snapshot di etcd ogni %1, ma è in ritardo.</translation>
    </message>
    <message>
        <source>Recovering etcd would lose all changes since the last snapshot.</source>
        <translation>Un ripristino di etcd perderebbe tutte le modifiche successive all&apos;ultimo snapshot.</translation>
    </message>
    <message>
        <source>The pods are running, but do not respond on port %1.</source>
        <translation>I pod sono in esecuzione, ma non rispondono sulla porta %1.</translation>
    </message>
    <message>
        <source>The workload was scaled to 0.</source>
        <translation>Il workload è stato scalato a 0.</translation>
    </message>
    <message>
        <source>No replica is ready: the workload is unavailable.</source>
        <translation>Nessuna replica è pronta: il workload non è disponibile.</translation>
    </message>
    <message>
        <source>The workload has restarted several times, and is available between restarts.</source>
        <translation>Il workload si è riavviato più volte, ed è disponibile tra un riavvio e l&apos;altro.</translation>
    </message>
    <message>
        <source>The rollout is stuck; the old replicas are still available.</source>
        <translation>Il rollout è bloccato; le vecchie repliche sono ancora disponibili.</translation>
    </message>
    <message>
        <source>%1 of %2 replicas are available.</source>
        <translation>Repliche disponibili: %1 su %2.</translation>
    </message>
    <message>
        <source>“%1” matches several workloads; specify one of these: %2</source>
        <translation>“%1” corrisponde a più workload; indicane uno tra questi: %2</translation>
    </message>
    <message>
        <source>No container of %1 is running; check its health status for the cause</source>
        <translation>Nessun container di %1 è in esecuzione; cerca la causa nel suo stato</translation>
    </message>
    <message>
        <source>%1 would have to be recreated, but etcd does not respond, so Castello cannot check which data would be lost; start the control planes first, or destroy the cluster</source>
        <translation>%1 andrebbe ricreato, ma etcd non risponde, quindi Castello non può verificare quali dati andrebbero persi; avvia prima i control plane, oppure distruggi il cluster</translation>
    </message>
    <message>
        <source>%1 has the address %2 in its VM&apos;s settings and %3 in the castle file, and responds at neither; check that the machine is running, then deploy again</source>
        <translation>%1 ha l&apos;indirizzo %2 nelle impostazioni della VM e %3 nel file del castello, e non risponde a nessuno dei due; verifica che la macchina sia in esecuzione, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>after this change, Castello could not tell the data disks of %1 apart; change or add one disk at a time, give each disk a different size, and deploy after each change. First detach any disk that was added by hand</source>
        <translation>dopo questa modifica Castello non potrebbe distinguere i dischi dati di %1; modifica o aggiungi un disco alla volta, assegna a ogni disco una dimensione diversa ed esegui il deploy dopo ogni modifica. Scollega prima i dischi aggiunti a mano</translation>
    </message>
    <message>
        <source>the role of %1 cannot change while it is deployed. Restore the old role, and add a new group with the other role</source>
        <translation>il ruolo di %1 non può cambiare dopo il deploy. Ripristina il ruolo precedente e aggiungi un nuovo gruppo con l&apos;altro ruolo</translation>
    </message>
    <message>
        <source>%1 would have to be recreated, but it is the only control plane, so the cluster would be lost. Deploy a second control plane first, or destroy the cluster and deploy it again</source>
        <translation>%1 andrebbe ricreato, ma è l&apos;unico control plane, quindi il cluster andrebbe perso. Esegui prima il deploy di un secondo control plane, oppure distruggi il cluster e ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 have to be recreated one at a time, but the Kubernetes API does not respond; bring the cluster up first</source>
        <translation>%1 vanno ricreati uno alla volta, ma l&apos;API di Kubernetes non risponde; rimetti prima in funzione il cluster</translation>
    </message>
    <message>
        <source>%1 needs the address %2, which %3 still uses; deploy the address changes first, then add the new machine</source>
        <translation>a %1 serve l&apos;indirizzo %2, che è ancora usato da %3; esegui prima il deploy dei nuovi indirizzi, poi aggiungi la nuova macchina</translation>
    </message>
    <message>
        <source>%1 would swap addresses with each other; move them to unused addresses first</source>
        <translation>%1 si scambierebbero gli indirizzi; spostale prima su indirizzi liberi</translation>
    </message>
    <message>
        <source>the Kubernetes API is unavailable while %1 restarts; it stays available only with three or more control planes</source>
        <translation>l&apos;API di Kubernetes non è disponibile durante il riavvio di %1; resta disponibile solo con almeno tre control plane</translation>
    </message>
    <message>
        <source>%1 has no VM that is known to belong to this castle and has the address set in the castle file; review the plan and deploy first</source>
        <translation>%1 non ha una VM che appartenga con certezza a questo castello e abbia l&apos;indirizzo indicato nel file del castello; controlla il piano ed esegui prima il deploy</translation>
    </message>
    <message>
        <source>etcd does not respond, so control plane %1 cannot be removed from it; start the control planes first, or destroy the cluster</source>
        <translation>etcd non risponde, quindi il control plane %1 non può esserne rimosso; avvia prima i control plane, oppure distruggi il cluster</translation>
    </message>
    <message>
        <source>%1 is the last member of etcd: without it the cluster is lost. Keep it and deploy so that other control planes join etcd, then remove it</source>
        <translation>%1 è l&apos;ultimo membro di etcd: senza di esso il cluster va perso. Mantienilo ed esegui il deploy in modo che altri control plane entrino in etcd, poi rimuovilo</translation>
    </message>
    <message>
        <source>without control plane %1, only %2 of %3 etcd members would respond, which is not a quorum; start the other control planes first, or destroy the cluster</source>
        <translation>senza il control plane %1 risponderebbero solo %2 membri di etcd su %3, che non bastano per il quorum; avvia prima gli altri control plane, oppure distruggi il cluster</translation>
    </message>
    <message>
        <source>the etcd member %1 no longer has a machine and is removed from etcd, where it would count as a failed member</source>
        <translation>il membro %1 non ha più una macchina e viene rimosso da etcd, dove conterebbe come membro guasto</translation>
    </message>
    <message>
        <source>too few etcd members respond for a quorum, and %1 has the cluster&apos;s data, so no new cluster is bootstrapped. If the other control planes still exist, start them</source>
        <translation>i membri di etcd che rispondono non bastano per il quorum e %1 ha i dati del cluster, quindi non viene eseguito il bootstrap di un nuovo cluster. Se gli altri control plane esistono ancora, avviali</translation>
    </message>
    <message>
        <source>files in Git change so that Longhorn and Cilium stay installed if somebody deletes their entries from Git: from now on only a Castello plan removes them. Nothing restarts</source>
        <translation>alcuni file in Git cambiano, in modo che Longhorn e Cilium restino installati se qualcuno ne elimina le voci da Git: d&apos;ora in poi li rimuove solo un piano di Castello. Non si riavvia nulla</translation>
    </message>
    <message>
        <source>the control planes&apos; configs change so that their Cilium installer never removes a Cilium installation that has already run. Nothing restarts</source>
        <translation>le configurazioni dei control plane cambiano, in modo che il loro installer di Cilium non rimuova mai un&apos;installazione di Cilium che è già stata in esecuzione. Non si riavvia nulla</translation>
    </message>
    <message>
        <source>%1 changed from %2 to %3 in the workloads repository; the new version is copied into the castle file</source>
        <translation>%1 è passata da %2 a %3 nel repository dei workload; la nuova versione viene copiata nel file del castello</translation>
    </message>
    <message>
        <source>%1 was changed both in the workloads repository (to %2) and in the castle file (to %3); the version in the castle file is used</source>
        <translation>%1 è stata modificata sia nel repository dei workload (in %2) sia nel file del castello (in %3); viene usata la versione del file del castello</translation>
    </message>
    <message>
        <source>machines that store data get the label %1, and Longhorn no longer creates disks on other machines. Existing Longhorn disks stay in use, and nothing restarts</source>
        <translation>le macchine che memorizzano dati ricevono la label %1, e Longhorn non crea più dischi sulle altre macchine. I dischi Longhorn esistenti restano in uso e non si riavvia nulla</translation>
    </message>
    <message>
        <source>%1 is protected, and removing components.longhorn would delete every Longhorn volume; restore components.longhorn, or set metadata.protected to false</source>
        <translation>%1 è protetto, e rimuovere components.longhorn eliminerebbe tutti i volumi Longhorn; ripristina components.longhorn, oppure imposta metadata.protected su false</translation>
    </message>
    <message numerus="yes">
        <source>the castle&apos;s list of operators has changed, so its secrets are re-encrypted for %n operator(s). Removed operators still know the secrets, and can read them in the Git history</source>
        <translation>
            <numerusform>l&apos;elenco degli operatori del castello è cambiato, quindi i segreti vengono cifrati di nuovo per %n operatore. Gli operatori rimossi conoscono ancora i segreti e possono leggerli nella cronologia di Git</numerusform>
            <numerusform>l&apos;elenco degli operatori del castello è cambiato, quindi i segreti vengono cifrati di nuovo per %n operatori. Gli operatori rimossi conoscono ancora i segreti e possono leggerli nella cronologia di Git</numerusform>
        </translation>
    </message>
    <message>
        <source>Longhorn was removed from the castle: it is uninstalled, and its volumes are lost: %1</source>
        <translation>Longhorn è stato rimosso dal castello: viene disinstallato e i suoi volumi vanno persi: %1</translation>
    </message>
    <message>
        <source>these files in the workloads repository have manual edits that conflict with Castello&apos;s changes, so they are left unchanged: %1</source>
        <translation>questi file del repository dei workload hanno modifiche manuali in conflitto con quelle di Castello, quindi restano invariati: %1</translation>
    </message>
    <message>
        <source>with “cni: none”, the deploy stops when it needs the pod network, unless a patch installs a CNI; with “cni: cilium”, Castello installs the CNI</source>
        <translation>con “cni: none” il deploy si ferma quando serve la rete dei pod, a meno che una patch installi una CNI; con “cni: cilium” la CNI viene installata da Castello</translation>
    </message>
    <message>
        <source>after %1 migrates, the host %2 runs %3 of %4 etcd members; the cluster loses its quorum if that host fails</source>
        <translation>dopo la migrazione di %1, l&apos;host %2 esegue %3 membri di etcd su %4; il cluster perde il quorum se quell&apos;host si guasta</translation>
    </message>
    <message>
        <source>after %1 migrates, the host %2 holds all replicas of these volumes: %3</source>
        <translation>dopo la migrazione di %1, l&apos;host %2 contiene tutte le repliche di questi volumi: %3</translation>
    </message>
    <message>
        <source>%1 cannot migrate machines; add a machine at the new location and remove the old machine</source>
        <translation>%1 non può migrare le macchine; aggiungi una macchina nella nuova posizione e rimuovi quella vecchia</translation>
    </message>
    <message>
        <source>%1 cannot be live-migrated, because %2. It is shut down until the migration to %3 has finished</source>
        <translation>%1 non può migrare a caldo, perché %2. Resta spenta fino al termine della migrazione su %3</translation>
    </message>
    <message>
        <source>%1 is live-migrated to %2 and keeps running</source>
        <translation>%1 migra a caldo su %2 e resta in esecuzione</translation>
    </message>
    <message>
        <source>another VM with the same name could not be read, and may be the same machine; check that the other VM&apos;s host responds</source>
        <translation>un&apos;altra VM con lo stesso nome non è leggibile e potrebbe essere la stessa macchina; verifica che l&apos;host dell&apos;altra VM risponda</translation>
    </message>
    <message>
        <source>VM %1 has the same SMBIOS UUID, which happens when a backup is restored; delete one of the two VMs</source>
        <translation>la VM %1 ha lo stesso UUID SMBIOS, come accade quando si ripristina un backup; elimina una delle due VM</translation>
    </message>
    <message>
        <source>the castle has no control plane; add at least one, or destroy the cluster to remove everything</source>
        <translation>il castello non ha alcun control plane; aggiungine almeno uno, oppure distruggi il cluster per rimuovere tutto</translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be the machine %3, which would then be created twice; check that its host responds, and try again. If the host is permanently lost, remove its machines from the castle (absent: true)</source>
        <translation>la VM %1 su %2 non è leggibile e potrebbe essere la macchina %3, che verrebbe quindi creata due volte; verifica che il suo host risponda e riprova. Se l&apos;host è perso definitivamente, rimuovi le sue macchine dal castello (absent: true)</translation>
    </message>
    <message>
        <source>VM %1 may be the machine %2, but Castello cannot confirm that it belongs to this castle, so neither is changed; resolve the problem reported for this VM, or remove the VM</source>
        <translation>la VM %1 potrebbe essere la macchina %2, ma Castello non può confermare che appartenga a questo castello, quindi non modifica nessuna delle due; risolvi il problema segnalato per questa VM, oppure rimuovila</translation>
    </message>
    <message>
        <source>the name %1 is already used by a machine that was created before its group was renamed; rename the group of the new machine</source>
        <translation>il nome %1 è già usato da una macchina creata prima che il suo gruppo fosse rinominato; rinomina il gruppo della nuova macchina</translation>
    </message>
    <message>
        <source>the cluster is deployed on this cloud as %1, a name based on the provider&apos;s previous key; rename providers.%2 back to “%3”, or destroy the cluster under that key first</source>
        <translation>il cluster è in esecuzione su questo cloud come %1, un nome basato sulla chiave precedente del provider; rinomina di nuovo providers.%2 in “%3”, oppure distruggi prima il cluster con quella chiave</translation>
    </message>
    <message>
        <source>the VMs with this castle ID belong to a castle named “%1”, but the castle file says “%2”; restore the old name, or give this castle its own ID (metadata.id)</source>
        <translation>le VM con questo ID appartengono a un castello di nome “%1”, ma il file del castello indica “%2”; ripristina il nome precedente, oppure assegna a questo castello un ID proprio (metadata.id)</translation>
    </message>
    <message>
        <source>VM %1 is locked by its host (%2); operations on it fail until the lock is released</source>
        <translation>la VM %1 è bloccata dal suo host (%2); le operazioni sulla VM falliscono finché il blocco non viene rilasciato</translation>
    </message>
    <message>
        <source>VM %1 does not belong to this castle and is kept</source>
        <translation>la VM %1 non appartiene a questo castello e viene mantenuta</translation>
    </message>
    <message>
        <source>%1 is on %2, but the castle file specifies %3; it stays where it is until you migrate it</source>
        <translation>%1 è su %2, ma il file del castello indica %3; resta dov&apos;è finché non la migri</translation>
    </message>
    <message>
        <source>the machines of the group %1 keep the names that they were created with: %2</source>
        <translation>le macchine del gruppo %1 mantengono il nome con cui sono state create: %2</translation>
    </message>
    <message>
        <source>resources deleted from Git are pruned</source>
        <translation>le risorse eliminate da Git vengono rimosse (prune)</translation>
    </message>
    <message>
        <source>Flux applies the changes in Git</source>
        <translation>Flux applica le modifiche presenti in Git</translation>
    </message>
    <message>
        <source>the OpenTofu project is updated</source>
        <translation>il progetto OpenTofu viene aggiornato</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) with only an older backup</source>
        <translation>
            <numerusform>%n volume con solo un backup precedente</numerusform>
            <numerusform>%n volumi con solo un backup precedente</numerusform>
        </translation>
    </message>
    <message>
        <source>a chart that is removed may delete its PVCs</source>
        <translation>un chart rimosso può eliminare i suoi PVC</translation>
    </message>
    <message>
        <source>%1 does not respond, so it is removed without being drained</source>
        <translation>%1 non risponde, quindi viene rimossa senza drain</translation>
    </message>
    <message>
        <source>Kubernetes node %1 no longer has a machine and is deleted</source>
        <translation>il nodo Kubernetes %1 non ha più una macchina e viene eliminato</translation>
    </message>
    <message>
        <source>%1 loses its last replica, which is on %2. The replica cannot be copied, because that machine does not respond, no other machine has a Longhorn disk, or the volume is strict-local</source>
        <translation>%1 perde la sua ultima replica, che si trova su %2. Non è possibile copiarla, perché quella macchina non risponde, nessun&apos;altra macchina ha un disco Longhorn, oppure il volume è strict-local</translation>
    </message>
    <message>
        <source>Castello could not query Longhorn for the volumes that have replicas on these machines. The deploy checks again, and stops before it would destroy a volume&apos;s last replica</source>
        <translation>Castello non è riuscito a ottenere da Longhorn i volumi che hanno repliche su queste macchine. Il deploy ripete il controllo e si ferma prima di distruggere l&apos;ultima replica di un volume</translation>
    </message>
    <message>
        <source>this plan destroys machines that OpenTofu created and that are not in the castle: %1. To keep them, set the same machine count in the castle</source>
        <translation>questo piano distrugge macchine create da OpenTofu che non sono nel castello: %1. Per mantenerle, imposta nel castello lo stesso numero di macchine</translation>
    </message>
    <message>
        <source>OpenTofu created %1; the changes that this plan makes to those machines will appear in the next OpenTofu plan</source>
        <translation>OpenTofu ha creato %1; le modifiche che questo piano apporta a quelle macchine compariranno nel prossimo piano di OpenTofu</translation>
    </message>
    <message>
        <source>%1 was adopted, so Castello does not change its machine config. Upgrade with “talosctl upgrade-k8s --to %3”, one minor version at a time, or set versions.kubernetes to %2</source>
        <translation>%1 è stata adottata, quindi Castello non ne modifica la machine config. Aggiorna con “talosctl upgrade-k8s --to %3”, una versione minor alla volta, oppure imposta versions.kubernetes su %2</translation>
    </message>
    <message>
        <source>a patch of %1 pins a Kubernetes image, which would not be upgraded to %3; remove the image from the patch, or set versions.kubernetes to %2</source>
        <translation>una patch di %1 fissa un&apos;immagine di Kubernetes, che non verrebbe aggiornata a %3; rimuovi l&apos;immagine dalla patch, oppure imposta versions.kubernetes su %2</translation>
    </message>
    <message>
        <source>%1 would be created with Talos %2, which does not support the cluster&apos;s Kubernetes %3; add the machine and upgrade in two separate deploys</source>
        <translation>%1 verrebbe creata con Talos %2, che non supporta Kubernetes %3 del cluster; esegui due deploy separati, uno per la nuova macchina e uno per l&apos;aggiornamento</translation>
    </message>
    <message>
        <source>no machine responds and the machine configs have changed, so Castello cannot determine which Kubernetes version to install on %1; start the VMs, or deploy without the new machine first</source>
        <translation>nessuna macchina risponde e le machine config sono cambiate, quindi Castello non può stabilire quale versione di Kubernetes installare su %1; avvia le VM, oppure esegui prima il deploy senza la nuova macchina</translation>
    </message>
    <message>
        <source>there is no upgrade path from Talos %1 with Kubernetes %2 to the versions in the castle file; choose Talos and Kubernetes versions that are compatible</source>
        <translation>non esiste un percorso di aggiornamento da Talos %1 con Kubernetes %2 alle versioni nel file del castello; scegli versioni di Talos e Kubernetes compatibili tra loro</translation>
    </message>
    <message>
        <source>%1 rebooted into Talos %3 after %2 was installed, so the upgrade stops. To end this upgrade, set the castle&apos;s versions to Talos %3 and Kubernetes %4 and deploy; to try again, raise the versions afterwards</source>
        <translation>%1 si è riavviata con Talos %3 dopo l&apos;installazione di %2, quindi l&apos;aggiornamento si ferma. Per chiudere questo aggiornamento, imposta Talos %3 e Kubernetes %4 come versioni del castello ed esegui il deploy; per riprovare, aumenta poi di nuovo le versioni</translation>
    </message>
    <message>
        <source>%1; the object is kept, but clients that write it must use %2</source>
        <translation>%1; l&apos;oggetto viene mantenuto, ma i client che lo scrivono devono usare %2</translation>
    </message>
    <message>
        <source>the workloads use APIs that were removed in the castle&apos;s Kubernetes version; update the workloads, then deploy again</source>
        <translation>i workload usano API rimosse nella versione di Kubernetes del castello; aggiorna i workload, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>with only one control plane, the Kubernetes API is unavailable while that machine is upgraded</source>
        <translation>con un solo control plane, l&apos;API di Kubernetes non è disponibile durante l&apos;aggiornamento di quella macchina</translation>
    </message>
    <message>
        <source>%1 may have Talos %2 installed, and would start that version at its next reboot</source>
        <translation>su %1 potrebbe essere installato Talos %2, che partirebbe al prossimo riavvio</translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which cannot read configs of contract %3; deploy the new versions.talos with the old versions.contract first, then raise versions.contract</source>
        <translation>%1 esegue Talos %2, che non legge le configurazioni del contratto %3; esegui prima il deploy del nuovo versions.talos con il vecchio versions.contract, poi aumenta versions.contract</translation>
    </message>
    <message>
        <source>%1 runs Kubernetes %2, but the castle file specifies the older %3, and a cluster cannot be downgraded; set versions.kubernetes to %2</source>
        <translation>%1 esegue Kubernetes %2, ma il file del castello indica la versione precedente %3 e un cluster non ammette il downgrade; imposta versions.kubernetes su %2</translation>
    </message>
    <message>
        <source>%1 %2 is running and cannot be downgraded to %3, which was set in the workloads repository and overrides %4; revert that change in the repository</source>
        <translation>%1 %2 è in esecuzione e non ammette il downgrade a %3, che è stata impostata nel repository dei workload e prevale su %4; annulla quella modifica nel repository</translation>
    </message>
    <message>
        <source>%1 %2 is running and cannot be downgraded to %3; set %4 to %2</source>
        <translation>%1 %2 è in esecuzione e non ammette il downgrade a %3; imposta %4 su %2</translation>
    </message>
    <message>
        <source>%1 %2 is running and must be upgraded one minor version at a time: %3. Set versions.%4 to each version in turn (or its newest patch release), and deploy each time</source>
        <translation>%1 %2 è in esecuzione e va aggiornato di una versione minor alla volta: %3. Imposta versions.%4 su ciascuna versione in ordine (o sulla sua patch più recente) ed esegui ogni volta il deploy</translation>
    </message>
    <message>
        <source>Longhorn %1 no longer has the v1beta1 API, and the upgrade would fail on CRDs that still use it (longhorn/longhorn#12812). First migrate their stored versions to v1beta2, as described in the Important Notes of Longhorn 1.10, and set spec.conversion of each CRD to {strategy: None}; then deploy again</source>
        <translation>Longhorn %1 non ha più l&apos;API v1beta1, e l&apos;aggiornamento fallirebbe sulle CRD che la usano ancora (longhorn/longhorn#12812). Migra prima le loro versioni memorizzate a v1beta2, come descritto nelle Important Notes di Longhorn 1.10, e imposta spec.conversion di ogni CRD su {strategy: None}; poi ripeti il deploy</translation>
    </message>
    <message>
        <source>the running cluster has a different CNI, or different pod and service subnets, than the castle file (cluster.cni, cluster.dualStack and the subnets under cluster), and these cannot be changed; restore the old values, or destroy the cluster and deploy it again</source>
        <translation>il cluster in esecuzione ha una CNI o sottoreti di pod e servizi diverse da quelle del file del castello (cluster.cni, cluster.dualStack e le sottoreti in cluster), e non è possibile cambiarle; ripristina i valori precedenti, oppure distruggi il cluster e ripeti il deploy</translation>
    </message>
    <message>
        <source>the current disk encryption of %1 does not match cluster.diskEncryption, so the machine could not read its disks after the next boot; restore the old value, or destroy the cluster and deploy it again</source>
        <translation>la cifratura attuale dei dischi di %1 non corrisponde a cluster.diskEncryption, quindi dopo il prossimo avvio la macchina non potrebbe leggere i suoi dischi; ripristina il valore precedente, oppure distruggi il cluster e ripeti il deploy</translation>
    </message>
    <message>
        <source>Secure Boot cannot be turned on or off for %1, which already exists. Restore the old value, and add a new group with the other value</source>
        <translation>Secure Boot non si può attivare o disattivare per %1, che esiste già. Ripristina il valore precedente e aggiungi un nuovo gruppo con l&apos;altro valore</translation>
    </message>
    <message>
        <source>from their next boot, the machines request their disk encryption keys from %1; that server must be able to provide their existing keys</source>
        <translation>dal prossimo avvio le macchine richiedono a %1 le chiavi di cifratura dei dischi; quel server deve poter fornire le loro chiavi attuali</translation>
    </message>
    <message>
        <source>these machines run a Talos version other than %1, and this plan does not upgrade them: %2. “%3” upgrades the first of them</source>
        <translation>queste macchine eseguono una versione di Talos diversa da %1, e questo piano non le aggiorna: %2. “%3” aggiorna la prima</translation>
    </message>
    <message>
        <source>no volumes are listed in %1, so there are no backups to restore and all volumes start empty</source>
        <translation>in %1 non è elencato alcun volume, quindi non ci sono backup da ripristinare e tutti i volumi partono vuoti</translation>
    </message>
    <message>
        <source>the cluster&apos;s volumes could not be listed now; the deploy checks again, restores only the missing volumes, and never overwrites an existing volume</source>
        <translation>ora non è stato possibile elencare i volumi del cluster; il deploy ripete il controllo, ripristina solo i volumi mancanti e non sovrascrive mai un volume esistente</translation>
    </message>
    <message>
        <source>the cluster does not respond, so no final backup can be taken</source>
        <translation>il cluster non risponde, quindi non è possibile eseguire il backup finale</translation>
    </message>
    <message>
        <source>the final backup is refused: %1</source>
        <translation>il backup finale viene rifiutato: %1</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target; unless this is fixed, the final backup will fail</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup; se il problema non viene risolto, il backup finale fallirà</translation>
    </message>
    <message>
        <source>%1 has smaller or fewer disks than the castle specifies, and Castello cannot change disks on AWS. Restore the previous values. To get the new disks, add a group with the new values, then remove the old group</source>
        <translation>%1 ha dischi più piccoli o meno numerosi di quelli indicati nel castello, e su AWS Castello non può modificare i dischi. Ripristina i valori precedenti. Per avere i nuovi dischi, aggiungi un gruppo con i nuovi valori, poi rimuovi il vecchio gruppo</translation>
    </message>
    <message>
        <source>%1 is an %2 instance and cannot change to the type %3. Restore a type with the previous architecture. To change the architecture, add a group with the new instanceType, then remove the old group</source>
        <translation>%1 è un’istanza %2 e non può passare al tipo %3. Ripristina un tipo con l’architettura precedente. Per cambiare architettura, aggiungi un gruppo con il nuovo instanceType, poi rimuovi il vecchio gruppo</translation>
    </message>
    <message>
        <source>the cluster is deployed in the zones %1, and the zones of its VPC cannot be changed. Restore those zones, or destroy the cluster first</source>
        <translation>il cluster è distribuito nelle zone %1, e le zone della sua VPC non si possono cambiare. Ripristina quelle zone, oppure distruggi prima il cluster</translation>
    </message>
    <message>
        <source>the load balancer no longer exists, and the machines use its DNS name as the cluster endpoint. Destroy the cluster with --without-data, then redeploy it from its latest backups</source>
        <translation>il load balancer non esiste più, e le macchine usano il suo nome DNS come endpoint del cluster. Distruggi il cluster con --without-data, poi ripeti il deploy dagli ultimi backup</translation>
    </message>
    <message>
        <source>on AWS, the cluster costs %1</source>
        <translation>su AWS il cluster costa %1</translation>
    </message>
    <message>
        <source>encrypted gp3 volumes, with a system disk of at least %1; they are deleted with their instance</source>
        <translation>volumi gp3 cifrati, con un disco di sistema di almeno %1; vengono eliminati con la loro istanza</translation>
    </message>
    <message>
        <source>every container image must be built for arm64</source>
        <translation>ogni immagine di container deve essere compilata per arm64</translation>
    </message>
    <message>
        <source>the Talos and Kubernetes APIs are open to the internet, protected by certificates; list your networks to restrict access</source>
        <translation>le API di Talos e Kubernetes sono aperte a internet, protette da certificati; indica le tue reti per restringere l’accesso</translation>
    </message>
    <message>
        <source>Castello does not know the region %1; check the name, because a rehearsal accepts any region</source>
        <translation>Castello non conosce la regione %1; controlla il nome, perché una prova accetta qualsiasi regione</translation>
    </message>
    <message>
        <source>Castello does not know the region %1; did you mean %2? A rehearsal accepts any region</source>
        <translation>Castello non conosce la regione %1; intendevi %2? Una prova accetta qualsiasi regione</translation>
    </message>
    <message>
        <source>“%1” is not a valid region; use a name such as eu-central-1</source>
        <translation>“%1” non è una regione valida; usa un nome come eu-central-1</translation>
    </message>
    <message>
        <source>The VPC cannot use %1; use an IPv4 network from /16 to /%2</source>
        <translation>La VPC non può usare %1; usa una rete IPv4 da /16 a /%2</translation>
    </message>
    <message>
        <source>On AWS, Castello supports only IPv4; turn off dualStack</source>
        <translation>Su AWS Castello supporta solo IPv4; disattiva dualStack</translation>
    </message>
    <message>
        <source>AWS reserves %1; start the addresses at %2</source>
        <translation>AWS riserva %1; fai partire gli indirizzi da %2</translation>
    </message>
    <message>
        <source>Castello chooses an instance type automatically only up to 8 cores and 32GiB; set instanceType for %1, for example m7i.4xlarge</source>
        <translation>Castello sceglie automaticamente il tipo di istanza solo fino a 8 core e 32GiB; imposta instanceType per %1, per esempio m7i.4xlarge</translation>
    </message>
    <message>
        <source>“%1” is not a valid instance type; use a name such as t3.large</source>
        <translation>“%1” non è un tipo di istanza valido; usa un nome come t3.large</translation>
    </message>
    <message>
        <source>%1 has too little memory for Talos; use a larger instance type</source>
        <translation>%1 ha troppo poca memoria per Talos; scegli un tipo di istanza più grande</translation>
    </message>
    <message>
        <source>On AWS, machines find each other through the Talos discovery service; turn off the offline setting</source>
        <translation>Su AWS le macchine si trovano tramite il servizio di discovery di Talos; disattiva l’impostazione offline</translation>
    </message>
    <message>
        <source>about $%1 an hour, $%2 a month, excluding traffic (on-demand prices in us-east-1, July 2026; Europe costs about 15% more)</source>
        <translation>circa %1 $ all’ora, %2 $ al mese, traffico escluso (prezzi on demand in us-east-1, luglio 2026; l’Europa costa circa il 15% in più)</translation>
    </message>
    <message>
        <source>The cluster is deployed on “%1” (%2), where it costs %3.</source>
        <translation>Il cluster è distribuito su “%1” (%2), dove costa %3.</translation>
    </message>
    <message>
        <source>There is no provider “%1”; known providers: %2</source>
        <translation>Il provider “%1” non esiste; quelli noti sono: %2</translation>
    </message>
    <message>
        <source>no group uses a host of provider “%1”; add its hosts to the hosts key of the groups</source>
        <translation>nessun gruppo usa un host del provider “%1”; aggiungi i suoi host alla chiave hosts dei gruppi</translation>
    </message>
    <message>
        <source>This is not a valid Proxmox server address; use a URL such as https://192.168.1.10:8006</source>
        <translation>Questo non è un indirizzo valido di un server Proxmox; usa un URL come https://192.168.1.10:8006</translation>
    </message>
    <message>
        <source>This is not a certificate; use the contents of /etc/pve/pve-root-ca.pem on the server</source>
        <translation>Questo non è un certificato; usa il contenuto di /etc/pve/pve-root-ca.pem del server</translation>
    </message>
    <message>
        <source>Network “%1” is used by group “%2”, but this provider has no bridge for it</source>
        <translation>La rete “%1” è usata dal gruppo “%2”, ma questo provider non ha un bridge per quella rete</translation>
    </message>
    <message>
        <source>“%1” is not a valid provider name; use letters, digits and hyphens</source>
        <translation>“%1” non è un nome di provider valido; usa lettere, cifre e trattini</translation>
    </message>
    <message>
        <source>Or remove the host from the Proxmox cluster (pvecm delnode)</source>
        <translation>Oppure rimuovi l’host dal cluster Proxmox (pvecm delnode)</translation>
    </message>
    <message>
        <source>%1 has the disk %2 (%3), which is not in the castle file; the disk is kept</source>
        <translation>%1 ha il disco %2 (%3), che non è nel file del castello; il disco viene mantenuto</translation>
    </message>
    <message>
        <source>%1 has the unused disk %2, which takes up space until you remove it under Hardware in Proxmox, or the machine is destroyed</source>
        <translation>%1 ha il disco inutilizzato %2, che occupa spazio finché non lo rimuovi in Proxmox sotto Hardware, o la macchina non viene distrutta</translation>
    </message>
    <message>
        <source>disks cannot shrink, so these stay larger than the castle specifies: %1</source>
        <translation>i dischi non si possono ridurre, quindi questi restano più grandi di quanto indica il castello: %1</translation>
    </message>
    <message>
        <source>these machines are managed by Proxmox HA, so Castello stops and starts them through the HA manager: %1</source>
        <translation>queste macchine sono gestite dall’HA di Proxmox, quindi Castello le ferma e le avvia tramite l’HA manager: %1</translation>
    </message>
    <message>
        <source>The machines are cloned from a template, so “%1” has no effect; remove either that setting or the template</source>
        <translation>Le macchine sono clonate da un template, quindi “%1” non ha effetto; rimuovi quell’impostazione oppure il template</translation>
    </message>
    <message>
        <source>“%1” is not a valid template name; enter the template&apos;s name or VMID</source>
        <translation>“%1” non è un nome di template valido; inserisci il nome o il VMID del template</translation>
    </message>
    <message>
        <source>The template with VMID %1 exists on only one host, but there are machines on %2</source>
        <translation>Il template con VMID %1 esiste su un solo host, ma ci sono macchine su %2</translation>
    </message>
    <message>
        <source>a clone is created on the host of its template. Create a template with the same name on each of these hosts, and refer to it by name</source>
        <translation>un clone viene creato sull’host del suo template. Crea un template con lo stesso nome su ciascuno di questi host e indicalo per nome</translation>
    </message>
    <message>
        <source>Proxmox allows VMIDs from %1 to %2</source>
        <translation>Proxmox consente VMID da %1 a %2</translation>
    </message>
    <message>
        <source>Group “%1” also uses VMID %2; use ranges that do not overlap</source>
        <translation>Anche il gruppo “%1” usa il VMID %2; usa intervalli che non si sovrappongano</translation>
    </message>
    <message>
        <source>The gateway %1 is not a usable address in %2</source>
        <translation>Il gateway %1 non è un indirizzo utilizzabile in %2</translation>
    </message>
    <message>
        <source>Use the address of your router in this network, or correct the network&apos;s CIDR.</source>
        <translation>Usa l’indirizzo del tuo router in questa rete, oppure correggi il CIDR della rete.</translation>
    </message>
    <message>
        <source>Use the range that your router assigns in this network, or omit the range if the network has no DHCP server.</source>
        <translation>Usa l’intervallo che il tuo router assegna in questa rete, oppure omettilo se la rete non ha un server DHCP.</translation>
    </message>
    <message>
        <source>The group “%1” is not connected to a network; give it an address range in one of the networks</source>
        <translation>Il gruppo “%1” non è collegato a nessuna rete; assegnagli un intervallo di indirizzi in una delle reti</translation>
    </message>
    <message>
        <source>There is no network “%1”; the castle&apos;s networks are: %2</source>
        <translation>La rete “%1” non esiste; le reti del castello sono: %2</translation>
    </message>
    <message>
        <source>%1 is used by both %2 and %3; an address can be used only once</source>
        <translation>%1 ha due usi: %2 e %3; un indirizzo si può usare una sola volta</translation>
    </message>
    <message>
        <source>The Kubernetes API has no address yet; set a virtual IP (vip)</source>
        <translation>L&apos;API di Kubernetes non ha ancora un indirizzo; imposta un IP virtuale (vip)</translation>
    </message>
    <message>
        <source>The virtual IP %1 is not in any of the castle&apos;s networks</source>
        <translation>L&apos;IP virtuale %1 non è in nessuna delle reti del castello</translation>
    </message>
    <message>
        <source>The virtual IP is in the network “%1”, where the group %2 has no network interface; use an address in one of that group&apos;s networks</source>
        <translation>L’IP virtuale è nella rete “%1”, in cui il gruppo %2 non ha un’interfaccia di rete; usa un indirizzo di una delle reti di quel gruppo</translation>
    </message>
    <message>
        <source>The endpoint address must be the address of the only control plane; with several control planes, use vip instead</source>
        <translation>L&apos;indirizzo dell&apos;endpoint deve essere quello dell&apos;unico control plane; con più control plane usa invece vip</translation>
    </message>
    <message>
        <source>The group “%1” is on several networks that have a gateway (%2); keep the gateway only on the network that the machines should use to reach each other</source>
        <translation>Il gruppo “%1” è su più reti con un gateway (%2); mantieni il gateway solo sulla rete che le macchine devono usare per comunicare tra loro</translation>
    </message>
    <message>
        <source>Use free addresses in one of the castle&apos;s networks. Machines, DHCP and other devices must not use them.</source>
        <translation>Usa indirizzi liberi di una delle reti del castello. Non devono essere usati da macchine, DHCP o altri dispositivi.</translation>
    </message>
    <message>
        <source>“%1” is not a valid image reference</source>
        <translation>“%1” non è un riferimento valido a un’immagine</translation>
    </message>
    <message>
        <source>Specify the registry, name and tag, for example ghcr.io/tazlab/blog:1.4.</source>
        <translation>Indica registry, nome e tag, per esempio ghcr.io/tazlab/blog:1.4.</translation>
    </message>
    <message>
        <source>“%1” has no version tag, so the next deploy may pull a different image</source>
        <translation>“%1” non ha un tag di versione, quindi il prossimo deploy potrebbe scaricare un’immagine diversa</translation>
    </message>
    <message>
        <source>Add a version tag, for example %1:1.4.</source>
        <translation>Aggiungi un tag di versione, per esempio %1:1.4.</translation>
    </message>
    <message>
        <source>The branch name “%1” cannot be used in an image tag</source>
        <translation>Il nome del branch “%1” non si può usare nel tag di un&apos;immagine</translation>
    </message>
    <message>
        <source>Use a branch whose name has only letters, digits, dots and dashes, such as main.</source>
        <translation>Usa un branch il cui nome contenga solo lettere, cifre, punti e trattini, come main.</translation>
    </message>
    <message>
        <source>Flux cannot push image updates to %1</source>
        <translation>Flux non può fare il push degli aggiornamenti delle immagini su %1</translation>
    </message>
    <message>
        <source>Use an ssh:// URL for gitops.workloads.remote, so that the cluster gets a deploy key.</source>
        <translation>Usa un URL ssh:// in gitops.workloads.remote, così il cluster riceve una deploy key.</translation>
    </message>
    <message>
        <source>The namespace “%1” is already in use</source>
        <translation>Il namespace “%1” è già in uso</translation>
    </message>
    <message>
        <source>%1 cannot be served, because the castle has no ingress controller</source>
        <translation>%1 non può essere servito, perché il castello non ha un ingress controller</translation>
    </message>
    <message>
        <source>Add components.traefik, and set components.metallb.pool to free addresses in one of the networks.</source>
        <translation>Aggiungi components.traefik e imposta components.metallb.pool su indirizzi liberi di una delle reti.</translation>
    </message>
    <message>
        <source>No load balancer assigns an address to the ingress controller, so it would wait for one indefinitely</source>
        <translation>Nessun load balancer assegna un indirizzo all&apos;ingress controller, che resterebbe in attesa per sempre</translation>
    </message>
    <message>
        <source>Set components.metallb.pool to free addresses in one of the networks, or set components.traefik.tunnel if traffic arrives through a tunnel.</source>
        <translation>Imposta components.metallb.pool su indirizzi liberi di una delle reti, oppure imposta components.traefik.tunnel se il traffico arriva da un tunnel.</translation>
    </message>
    <message>
        <source>Gateway API gets its CRDs but no Gateway, because the castle has no ingress controller</source>
        <translation>Gateway API riceve le sue CRD ma nessun Gateway, perché il castello non ha un ingress controller</translation>
    </message>
    <message>
        <source>Traefik redirects to HTTPS, but the Gateway has no HTTPS listener; add the host names of your routes to components.gatewayApi.hosts</source>
        <translation>Traefik reindirizza a HTTPS, ma il Gateway non ha un listener HTTPS; aggiungi i nomi host delle tue route a components.gatewayApi.hosts</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt issues a certificate for %1 only with a DNS challenge; list each host name, or set components.certManager.challenge</source>
        <translation>Let’s Encrypt emette un certificato per %1 solo con una challenge DNS; elenca i singoli nomi host, oppure imposta components.certManager.challenge</translation>
    </message>
    <message>
        <source>Browsers will show a warning for %1: its certificate comes from the Let&apos;s Encrypt staging environment</source>
        <translation>I browser mostreranno un avviso per %1: il suo certificato proviene dall&apos;ambiente di staging di Let’s Encrypt</translation>
    </message>
    <message>
        <source>Use Let&apos;s Encrypt production</source>
        <translation>Usa Let&apos;s Encrypt di produzione</translation>
    </message>
    <message>
        <source>The components will not be installed, because the castle has no Flux</source>
        <translation>I componenti non verranno installati, perché il castello non ha Flux</translation>
    </message>
    <message>
        <source>Applications are deployed by Flux, but the castle has no Flux</source>
        <translation>Le applicazioni vengono distribuite da Flux, ma il castello non ha Flux</translation>
    </message>
    <message>
        <source>Backups need Longhorn, which Flux installs; add both, or remove the backups</source>
        <translation>I backup richiedono Longhorn, che viene installato da Flux; aggiungili entrambi, oppure rimuovi i backup</translation>
    </message>
    <message>
        <source>This is not a valid backup target; use nfs://SERVER:/FOLDER, or s3://BUCKET@REGION/FOLDER/ with the trailing slash</source>
        <translation>Questa non è una destinazione di backup valida; usa nfs://SERVER:/CARTELLA, oppure s3://BUCKET@REGIONE/CARTELLA/ con la barra finale</translation>
    </message>
    <message>
        <source>This address belongs to the cluster itself, so the backups would be destroyed with the cluster; use a server outside the cluster</source>
        <translation>Questo indirizzo appartiene al cluster stesso, quindi i backup verrebbero distrutti insieme al cluster; usa un server esterno</translation>
    </message>
    <message>
        <source>Only an S3 target can have an endpoint; use a URL such as https://s3.lan:3900, or remove the endpoint</source>
        <translation>Solo una destinazione S3 può avere un endpoint; usa un URL come https://s3.lan:3900, oppure rimuovi l&apos;endpoint</translation>
    </message>
    <message>
        <source>This is not a valid cron schedule; give the minute, hour, day, month and weekday as numbers, such as “0 3 * * *”</source>
        <translation>Questa non è una pianificazione cron valida; indica minuto, ora, giorno, mese e giorno della settimana in cifre, come “0 3 * * *”</translation>
    </message>
    <message>
        <source>“%1” is the name of a built-in component; use that component, or give the chart another name</source>
        <translation>“%1” è il nome di un componente integrato; usa quel componente, oppure dai al chart un altro nome</translation>
    </message>
    <message>
        <source>This is not a valid chart URL; use the https:// URL of the Helm repository, or the oci:// URL of the chart itself, without credentials</source>
        <translation>Questo non è un URL valido per un chart; usa l&apos;URL https:// del repository Helm, oppure l&apos;URL oci:// del chart stesso, senza credenziali</translation>
    </message>
    <message>
        <source>“%1” is not a valid chart name; use the name without its repository</source>
        <translation>“%1” non è un nome di chart valido; usa il nome senza il repository</translation>
    </message>
    <message>
        <source>“%1” is not a valid version; use the form %2</source>
        <translation>“%1” non è una versione valida; usa la forma %2</translation>
    </message>
    <message>
        <source>The castle has no component or chart “%1” to wait for; choose from: %2</source>
        <translation>Il castello non ha un componente o un chart “%1” da attendere; scegli tra: %2</translation>
    </message>
    <message>
        <source>%1 depends on charts that wait for each other in a cycle; remove one of the “after” entries</source>
        <translation>%1 dipende da chart che si attendono a vicenda in un ciclo; rimuovi una delle voci “after”</translation>
    </message>
    <message>
        <source>These values look like secrets, and would be stored in Git in plaintext: %1</source>
        <translation>Questi valori sembrano segreti e verrebbero salvati in Git in chiaro: %1</translation>
    </message>
    <message>
        <source>This is too little storage for Prometheus; use 1GiB or more</source>
        <translation>Lo storage è insufficiente per Prometheus; usa almeno 1GiB</translation>
    </message>
    <message>
        <source>The network&apos;s main CIDR must be IPv4, and its IPv6 subnet must be a /64 or larger, for example fd00:1::/64.</source>
        <translation>Il CIDR principale della rete deve essere IPv4, e la sua subnet IPv6 deve essere una /64 o più grande, per esempio fd00:1::/64.</translation>
    </message>
    <message>
        <source>Use your router&apos;s address in that subnet, or omit the gateway if the router advertises itself.</source>
        <translation>Usa l&apos;indirizzo del tuo router in quella subnet, oppure ometti il gateway se il router si annuncia da solo.</translation>
    </message>
    <message>
        <source>cluster.%1 must be an IPv4 subnet, and cluster.%1Ipv6 an IPv6 subnet.</source>
        <translation>cluster.%1 deve essere una subnet IPv4, e cluster.%1Ipv6 una subnet IPv6.</translation>
    </message>
    <message>
        <source>Dual stack gives pods IPv6 addresses, but the machines of “%1” have no IPv6 address</source>
        <translation>Il dual stack assegna ai pod indirizzi IPv6, ma le macchine di “%1” non hanno un indirizzo IPv6</translation>
    </message>
    <message>
        <source>Set networks.%1.ipv6 to an IPv6 subnet.</source>
        <translation>Imposta networks.%1.ipv6 su una subnet IPv6.</translation>
    </message>
    <message>
        <source>This remote URL contains a password or token in plaintext</source>
        <translation>L&apos;URL di questo remote contiene una password o un token in chiaro</translation>
    </message>
    <message>
        <source>Flux cannot use this remote; use an ssh:// or https:// URL</source>
        <translation>Flux non può usare questo remote; usa un URL ssh:// o https://</translation>
    </message>
    <message>
        <source>Flux needs the remote as a URL: use %1</source>
        <translation>Flux richiede il remote in forma di URL: usa %1</translation>
    </message>
    <message>
        <source>“%1” is not a folder inside the repository</source>
        <translation>“%1” non è una cartella interna al repository</translation>
    </message>
    <message>
        <source>Use a path relative to the repository root, such as clusters/home.</source>
        <translation>Usa un percorso relativo alla radice del repository, come clusters/home.</translation>
    </message>
    <message>
        <source>This is not a valid age recipient (public key); paste a complete recipient (age1…, age1pq1…), or an SSH public key (ssh-ed25519 …, ssh-rsa …) without commas</source>
        <translation>Questo non è un destinatario age (chiave pubblica) valido; incolla un destinatario completo (age1…, age1pq1…), o una chiave pubblica SSH (ssh-ed25519 …, ssh-rsa …) senza virgole</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a group: the hostnames of its machines are derived from this name</source>
        <translation>“%1” non può essere il nome di un gruppo: da questo nome derivano gli hostname delle sue macchine</translation>
    </message>
    <message>
        <source>Use an address at which Let’s Encrypt can contact you.</source>
        <translation>Usa un indirizzo al quale Let’s Encrypt possa contattarti.</translation>
    </message>
    <message>
        <source>The DNS challenge needs an API token for your DNS provider, and none is set</source>
        <translation>La challenge DNS richiede un token API del tuo provider DNS, ma non ne è impostato nessuno</translation>
    </message>
    <message>
        <source>Store a token that can edit the zone with “castello secret set NAME”, and enter that name here.</source>
        <translation>Salva con “castello secret set NOME” un token che possa modificare la zona, e inserisci qui quel nome.</translation>
    </message>
    <message>
        <source>“%1=%2” is not a valid Kubernetes label</source>
        <translation>“%1=%2” non è una label Kubernetes valida</translation>
    </message>
    <message>
        <source>Kubernetes does not allow a worker to set the label “%1” on itself</source>
        <translation>Kubernetes non consente a un worker di assegnarsi la label “%1”</translation>
    </message>
    <message>
        <source>Labels under kubernetes.io are reserved; use your own domain. If one label is rejected, the machine gets no labels at all.</source>
        <translation>Le label di kubernetes.io sono riservate; usa un tuo dominio. Se una label viene rifiutata, la macchina non ne riceve nessuna.</translation>
    </message>
    <message>
        <source>%1 is too large or too small for the service subnet; use a prefix length from /%2 to /%3</source>
        <translation>%1 è troppo grande o troppo piccola come subnet dei servizi; usa un prefisso da /%2 a /%3</translation>
    </message>
    <message>
        <source>The pod subnet %1 is too large for Kubernetes to divide among the machines; use a /%2 or a smaller subnet</source>
        <translation>La subnet dei pod %1 è troppo grande perché Kubernetes la suddivida tra le macchine; usa una /%2 o una subnet più piccola</translation>
    </message>
    <message>
        <source>The pod subnet %1 has room for %2 machines, but the castle has %3; use a larger subnet</source>
        <translation>La subnet dei pod %1 basta per %2 macchine, ma il castello ne ha %3; usa una subnet più grande</translation>
    </message>
    <message>
        <source>Services need kube-proxy to reach their pods, because flannel does not replace it</source>
        <translation>I servizi hanno bisogno di kube-proxy per raggiungere i loro pod, perché flannel non lo sostituisce</translation>
    </message>
    <message>
        <source>“%1=%2” is not a valid taint; use the form %3</source>
        <translation>“%1=%2” non è un taint valido; usa la forma %3</translation>
    </message>
    <message>
        <source>“%1” is not a valid registry URL; use a URL such as %2</source>
        <translation>“%1” non è un URL di registry valido; usa un URL come %2</translation>
    </message>
    <message>
        <source>%1 of memory is too little for Talos; use at least %2</source>
        <translation>%1 di memoria sono troppo pochi per Talos; assegnane almeno %2</translation>
    </message>
    <message>
        <source>A system disk of %1 is too small for Talos; use at least %2</source>
        <translation>Un disco di sistema di %1 è troppo piccolo per Talos; usa almeno %2</translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n host(s). If the control planes are spread over several hosts, etcd can tolerate the loss of one host.</source>
        <translation>
            <numerusform>Il castello ha %n host. Se i control plane sono distribuiti su più host, etcd può tollerare la perdita di un host.</numerusform>
            <numerusform>Il castello ha %n host. Se i control plane sono distribuiti su più host, etcd può tollerare la perdita di un host.</numerusform>
        </translation>
    </message>
    <message>
        <source>The group “%1” has no host; add one, for example [home/%2]</source>
        <translation>Il gruppo “%1” non ha un host; aggiungine uno, per esempio [home/%2]</translation>
    </message>
    <message>
        <source>A data disk of %1 is too small; use at least %2</source>
        <translation>Un disco dati di %1 è troppo piccolo; usa almeno %2</translation>
    </message>
    <message>
        <source>“%1” is not a valid source of disk encryption keys</source>
        <translation>“%1” non è un&apos;origine valida per le chiavi di cifratura dei dischi</translation>
    </message>
    <message>
        <source>Use %1, so that each machine derives the key from its own UUID, or the URL of a key server, such as %2.</source>
        <translation>Usa %1, così ogni macchina ricava la chiave dal proprio UUID, oppure l&apos;URL di un server di chiavi, come %2.</translation>
    </message>
    <message numerus="yes">
        <source>There is no machine %1: the group “%2” has %n machine(s)</source>
        <translation>
            <numerusform>La macchina %1 non esiste: il gruppo “%2” ha %n macchina</numerusform>
            <numerusform>La macchina %1 non esiste: il gruppo “%2” ha %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>Talos rejects the field %1 together with the document %2, which replaces that field</source>
        <translation>Talos rifiuta il campo %1 insieme al documento %2, che lo sostituisce</translation>
    </message>
    <message>
        <source>This patch mounts /var/lib/longhorn, which is on the system disk, but Castello configures Longhorn to use /var/mnt/longhorn; remove the mount unless it still holds volume replicas</source>
        <translation>Questa patch monta /var/lib/longhorn, che si trova sul disco di sistema, ma Castello configura Longhorn per usare /var/mnt/longhorn; rimuovi il mount, a meno che non contenga ancora repliche di volumi</translation>
    </message>
    <message>
        <source>This proxy applies to the machines, but not to Flux; set cluster.proxy instead</source>
        <translation>Questo proxy vale per le macchine, ma non per Flux; imposta invece cluster.proxy</translation>
    </message>
    <message>
        <source>This value is not valid here; use a value such as %1</source>
        <translation>Questo valore non è valido qui; usa un valore come %1</translation>
    </message>
    <message>
        <source>%1 does not use TLS; use https://, or remove its CA certificate from sources.authorities</source>
        <translation>%1 non usa TLS; usa https://, oppure rimuovi il suo certificato CA da sources.authorities</translation>
    </message>
    <message>
        <source>This is not a certificate; paste the PEM certificate of the CA that signed the server&apos;s certificate</source>
        <translation>Questo non è un certificato; incolla il certificato PEM della CA che ha firmato il certificato del server</translation>
    </message>
    <message>
        <source>The castle is set to offline, but still needs internet access; set %1</source>
        <translation>Il castello è impostato come offline, ma richiede ancora l&apos;accesso a internet; imposta %1</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt needs internet access, but the castle is set to offline; remove this component</source>
        <translation>Let&apos;s Encrypt richiede l&apos;accesso a internet, ma il castello è impostato come offline; rimuovi questo componente</translation>
    </message>
    <message>
        <source>Either all machines of a cluster run on “%1”, or none of them</source>
        <translation>Su “%1” devono essere in esecuzione tutte le macchine di un cluster, oppure nessuna</translation>
    </message>
    <message>
        <source>%1 %2 requires Kubernetes v1.%3 or later; raise versions.kubernetes, or use an older version of %1</source>
        <translation>%1 %2 richiede Kubernetes v1.%3 o successivo; aumenta versions.kubernetes, oppure usa una versione precedente di %1</translation>
    </message>
    <message>
        <source>Use a newer Talos version, or set versions.contract to match this Talos version.</source>
        <translation>Usa una versione più recente di Talos, oppure allinea versions.contract a questa versione di Talos.</translation>
    </message>
    <message>
        <source>Talos %1 is not supported; Castello supports v1.%2 to v1.%3</source>
        <translation>Talos %1 non è supportato; Castello supporta le versioni da v1.%2 a v1.%3</translation>
    </message>
    <message>
        <source>Talos %1 supports Kubernetes v1.%2 to v1.%3, not %4</source>
        <translation>Talos %1 supporta Kubernetes da v1.%2 a v1.%3, non %4</translation>
    </message>
    <message>
        <source>line %1: %2. Correct the line, or restore the file from Git; without this file, volumes start empty</source>
        <translation>riga %1: %2. Correggi la riga, oppure ripristina il file da Git; senza questo file i volumi partono vuoti</translation>
    </message>
    <message>
        <source>This quote is never closed; add the closing quote at the end of the string</source>
        <translation>Queste virgolette non vengono mai chiuse; chiudile alla fine della stringa</translation>
    </message>
    <message>
        <source>This line is a Markdown code fence; remove it and the closing fence</source>
        <translation>Questa riga è un delimitatore di codice Markdown; rimuovi sia questo sia quello di chiusura</translation>
    </message>
    <message>
        <source>This is a no-break space, often copied from web pages; YAML needs an ordinary space</source>
        <translation>Questo è uno spazio unificatore, spesso copiato dalle pagine web; YAML richiede uno spazio normale</translation>
    </message>
    <message>
        <source>This line is indented with a tab; YAML needs spaces</source>
        <translation>Questa riga è indentata con una tabulazione; YAML richiede spazi</translation>
    </message>
    <message>
        <source>The path “%1” does not exist in the document</source>
        <translation>Il percorso “%1” non esiste nel documento</translation>
    </message>
    <message>
        <source>A value cannot start with this character</source>
        <translation>Un valore non può iniziare con questo carattere</translation>
    </message>
    <message>
        <source>This alias is inside the value that it refers to; replace the alias with an explicit value</source>
        <translation>Questo alias si trova dentro il valore a cui si riferisce; sostituiscilo con un valore esplicito</translation>
    </message>
    <message>
        <source>YAML does not read the key “%1” as a string; put it in quotes: &quot;%1&quot;</source>
        <translation>YAML non legge la chiave “%1” come stringa; mettila tra virgolette: &quot;%1&quot;</translation>
    </message>
    <message>
        <source>A list or a mapping cannot be a key; use a string</source>
        <translation>Una lista o una mappa non può essere una chiave; usa una stringa</translation>
    </message>
    <message>
        <source>The key “%1” appears twice here; remove one of them</source>
        <translation>La chiave “%1” qui compare due volte; eliminane una</translation>
    </message>
    <message>
        <source>The aliases expand to too many values; use fewer aliases</source>
        <translation>Gli alias si espandono in troppi valori; usa meno alias</translation>
    </message>
    <message>
        <source>The YAML text is empty</source>
        <translation>Il testo YAML è vuoto</translation>
    </message>
    <message>
        <source>%1 is deployed in %2, where it costs %3, but the castle file and its credentials now point to %4. %5 If that cluster no longer exists, delete %6</source>
        <translation>%1 è distribuito in %2, dove costa %3, ma il file del castello e le sue credenziali ora indicano %4. %5 Se quel cluster non esiste più, elimina %6</translation>
    </message>
    <message>
        <source>the generated file %1 is not valid YAML. This is a bug in Castello</source>
        <translation>il file generato %1 non è YAML valido. È un bug di Castello</translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; check its permissions and the free disk space</source>
        <translation>impossibile creare la cartella %1; controlla i permessi e lo spazio libero sul disco</translation>
    </message>
    <message>
        <source>%1 has been changing this cluster since %2</source>
        <comment>person and computer, time</comment>
        <translation>%1 sta modificando questo cluster dal %2</translation>
    </message>
    <message>
        <source>%1; wait until that run has finished. If that computer is no longer running, its lock expires at %2</source>
        <translation>%1; attendi la fine di quell&apos;esecuzione. Se quel computer non è più attivo, il suo lock scade il %2</translation>
    </message>
    <message>
        <source>waiting for the cluster to respond</source>
        <translation>in attesa che il cluster risponda</translation>
    </message>
    <message>
        <source>%1 cannot pull %2 and keeps its current version. Check that the release exists, that the machine can reach the registry and that its disk has free space, then deploy again</source>
        <translation>%1 non riesce a scaricare %2 e resta alla versione attuale. Controlla che la release esista, che la macchina raggiunga il registry e che il suo disco abbia spazio libero, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 is not a complete etcd snapshot; choose another file</source>
        <translation>%1 non è uno snapshot completo di etcd; scegli un altro file</translation>
    </message>
    <message>
        <source>there are no secrets at %1; the first deploy creates them</source>
        <translation>non ci sono segreti in %1; li crea il primo deploy</translation>
    </message>
    <message>
        <source>not a healthy voting member of etcd</source>
        <translation>non è un membro votante di etcd funzionante</translation>
    </message>
    <message>
        <source>no control plane could provide an etcd snapshot</source>
        <translation>nessun control plane ha potuto fornire uno snapshot di etcd</translation>
    </message>
    <message>
        <source>If more than half of the control planes are permanently lost, recover etcd</source>
        <translation>Se più della metà dei control plane è persa definitivamente, ripristina etcd</translation>
    </message>
    <message>
        <source>every control plane is lost, but this cluster has an etcd snapshot from %1</source>
        <translation>tutti i control plane sono persi, ma questo cluster ha uno snapshot di etcd del %1</translation>
    </message>
    <message>
        <source>For a new, empty cluster, destroy this one and deploy again. To restore the snapshot, run</source>
        <translation>Per un cluster nuovo e vuoto, distruggi questo e ripeti il deploy. Per ripristinare lo snapshot, esegui</translation>
    </message>
    <message>
        <source>Without a snapshot, copy the data that you need from the workers&apos; disks, then destroy the cluster and deploy it again. If you have a snapshot, run</source>
        <translation>Senza uno snapshot, copia i dati che ti servono dai dischi dei worker, poi distruggi il cluster e ripeti il deploy. Se hai uno snapshot, esegui</translation>
    </message>
    <message>
        <source>etcd is already bootstrapped</source>
        <translation>il bootstrap di etcd è già stato eseguito</translation>
    </message>
    <message>
        <source>an etcd recovery was started and is not finished</source>
        <translation>un ripristino di etcd è stato avviato e non è terminato</translation>
    </message>
    <message>
        <source>waiting for etcd to reach quorum; %1 has etcd data</source>
        <translation>in attesa che etcd raggiunga il quorum; %1 ha dati di etcd</translation>
    </message>
    <message>
        <source>waiting for %1 to report whether it has etcd data</source>
        <translation>in attesa che %1 comunichi se ha dati di etcd</translation>
    </message>
    <message>
        <source>waiting for %1 to report whether it belongs to an earlier cluster</source>
        <translation>in attesa che %1 comunichi se appartiene a un cluster precedente</translation>
    </message>
    <message>
        <source>waiting for time to be synced and the container runtime to be healthy</source>
        <translation>in attesa che l&apos;ora sia sincronizzata e il container runtime funzioni</translation>
    </message>
    <message>
        <source>etcd is starting on %1</source>
        <translation>etcd si sta avviando su %1</translation>
    </message>
    <message>
        <source>waiting for %1 to become a voting member of etcd</source>
        <translation>in attesa che %1 diventi membro votante di etcd</translation>
    </message>
    <message>
        <source>%1 has outdated etcd data: it was offline while etcd was recovered, and is no longer a member. To recreate the machine, set absent: true for it in the castle file and deploy, then remove that setting and deploy again</source>
        <translation>%1 ha dati di etcd obsoleti: era offline durante il ripristino di etcd e non ne è più membro. Per ricreare la macchina, impostale absent: true nel file del castello ed esegui il deploy, poi rimuovi l&apos;impostazione e ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for %1 to leave etcd</source>
        <translation>in attesa che %1 lasci etcd</translation>
    </message>
    <message>
        <source>no other control plane responds; nothing was removed</source>
        <translation>nessun altro control plane risponde; non è stato rimosso nulla</translation>
    </message>
    <message>
        <source>waiting for etcd to be healthy on %1</source>
        <translation>in attesa che etcd funzioni su %1</translation>
    </message>
    <message>
        <source>downloading an etcd snapshot from %1</source>
        <translation>download di uno snapshot di etcd da %1</translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2)</source>
        <comment>file, size</comment>
        <translation>snapshot di etcd salvato in %1 (%2)</translation>
    </message>
    <message>
        <source>another process is writing %1; wait until it has finished</source>
        <translation>un altro processo sta scrivendo %1; attendi che finisca</translation>
    </message>
    <message>
        <source>cannot write to the folder %1; check who owns it, its permissions and whether its disk is mounted read-only</source>
        <translation>impossibile scrivere nella cartella %1; controlla proprietario e permessi, e se il disco è montato in sola lettura</translation>
    </message>
    <message>
        <source>%1 could not be written completely, and the partial file was removed; free up space on that disk</source>
        <translation>impossibile scrivere %1 per intero, e il file parziale è stato rimosso; libera spazio su quel disco</translation>
    </message>
    <message>
        <source>%1 has no secrets yet: the first deploy creates them</source>
        <translation>%1 non ha ancora segreti: li crea il primo deploy</translation>
    </message>
    <message>
        <source>%1 has no cluster yet: the first deploy creates it</source>
        <translation>%1 non ha ancora un cluster: lo crea il primo deploy</translation>
    </message>
    <message>
        <source>machines of this cluster exist, but its secrets file %1 is missing. Restore the file from Git: the machines cannot be accessed without it, and new secrets would create a second cluster</source>
        <translation>esistono macchine di questo cluster, ma manca il file dei segreti %1. Ripristina il file da Git: senza di esso non si può accedere alle macchine, e nuovi segreti creerebbero un secondo cluster</translation>
    </message>
    <message>
        <source>the OpenTofu file %1 was edited: %2. Use the same values in both, or Castello and OpenTofu will undo each other&apos;s changes</source>
        <translation>il file OpenTofu %1 è stato modificato: %2. Usa gli stessi valori in entrambi, altrimenti Castello e OpenTofu annulleranno a vicenda le proprie modifiche</translation>
    </message>
    <message>
        <source>the OpenTofu project was not updated in Git: %1</source>
        <translation>il progetto OpenTofu non è stato aggiornato in Git: %1</translation>
    </message>
    <message>
        <source>these files of the OpenTofu project were edited outside Castello, so they are not overwritten: %1</source>
        <translation>questi file del progetto OpenTofu sono stati modificati al di fuori di Castello, quindi non vengono sovrascritti: %1</translation>
    </message>
    <message>
        <source>alerts need a webhook URL, but %1 has no entry “%2”; %3</source>
        <translation>gli avvisi richiedono l’URL di un webhook, ma %1 non contiene la voce “%2”; %3</translation>
    </message>
    <message>
        <source>the key store entry “%1” is not a webhook URL; store the URL (https://…) in it</source>
        <translation>la voce “%1” dell’archivio delle chiavi non è l’URL di un webhook; salva l’URL (https://…) in quella voce</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt has rate-limited %1 because too many certificates were requested recently. For tests, set components.certManager.issuer to staging. Otherwise the request is retried after the time that Let&apos;s Encrypt specifies</source>
        <translation>Let&apos;s Encrypt ha applicato un rate limit a %1 perché di recente sono stati richiesti troppi certificati. Per i test imposta components.certManager.issuer su staging. Altrimenti la richiesta viene ripetuta dopo l&apos;ora indicata da Let&apos;s Encrypt</translation>
    </message>
    <message>
        <source>waiting for the certificate of %1</source>
        <translation>in attesa del certificato di %1</translation>
    </message>
    <message>
        <source>%1 has no certificate yet. It is issued when the challenge record is visible in your DNS, which can take a few minutes</source>
        <translation>%1 non ha ancora un certificato. Viene emesso quando il record della challenge è visibile nel tuo DNS, il che può richiedere qualche minuto</translation>
    </message>
    <message>
        <source>%1 has no certificate yet. It is issued when the host name points to the ingress and port 80 is reachable too</source>
        <translation>%1 non ha ancora un certificato. Viene emesso quando il nome host punta all&apos;ingress ed è raggiungibile anche la porta 80</translation>
    </message>
    <message>
        <source>Flux deletes the PVCs of your own applications, with their data, when their manifests are removed from Git</source>
        <translation>Flux elimina i PVC delle tue applicazioni, con i loro dati, quando i loro manifest vengono rimossi da Git</translation>
    </message>
    <message>
        <source>not set</source>
        <comment>a value that is not there</comment>
        <translation>non impostato</translation>
    </message>
    <message>
        <source>%1 differs from Git</source>
        <translation>%1 è diverso da Git</translation>
    </message>
    <message>
        <source>%1 is %2 in the cluster and %3 in Git</source>
        <translation>%1 è %2 nel cluster e %3 in Git</translation>
    </message>
    <message>
        <source>%1 is missing from the cluster</source>
        <translation>%1 manca nel cluster</translation>
    </message>
    <message>
        <source>%1 is rejected by the Kubernetes API: %2</source>
        <translation>l’API Kubernetes rifiuta %1: %2</translation>
    </message>
    <message>
        <source>the Kustomization does not read the workloads repository</source>
        <translation>la Kustomization non legge il repository dei workload</translation>
    </message>
    <message>
        <source>Flux has no Kustomization “%1”; use one of these: %2</source>
        <translation>Flux non ha una Kustomization “%1”; usa una di queste: %2</translation>
    </message>
    <message>
        <source>the workloads repository is private, and the cluster has no credentials for it over https://. Set gitops.workloads.remote to an ssh:// URL and deploy again</source>
        <translation>il repository dei workload è privato e il cluster non ha credenziali per accedervi via https://. Imposta gitops.workloads.remote su un URL ssh:// e ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for Flux to read the repository</source>
        <translation>in attesa che Flux legga il repository</translation>
    </message>
    <message>
        <source>waiting for Flux to read the repository: %1</source>
        <translation>in attesa che Flux legga il repository: %1</translation>
    </message>
    <message>
        <source>waiting for you to add this deploy key to the repository, with write access: %1</source>
        <translation>in attesa che tu aggiunga questa chiave di deploy al repository, con accesso in scrittura: %1</translation>
    </message>
    <message>
        <source>waiting for you to add this deploy key to the repository, with read-only access: %1</source>
        <translation>in attesa che tu aggiunga questa chiave di deploy al repository, con accesso in sola lettura: %1</translation>
    </message>
    <message>
        <source>Flux found an encrypted file, but its Kustomization has no spec.decryption</source>
        <translation>Flux ha trovato un file cifrato, ma la sua Kustomization non ha spec.decryption</translation>
    </message>
    <message>
        <source>In your own Kustomizations, set spec.decryption to the provider sops and the Secret sops-age. For the Kustomizations that Castello generates, run</source>
        <translation>Nelle tue Kustomization imposta spec.decryption con il provider sops e il Secret sops-age. Per le Kustomization generate da Castello, esegui</translation>
    </message>
    <message>
        <source>Flux cannot decrypt a file in the workloads repository: it was not encrypted for the cluster&apos;s key. Encrypt it for secrets.cluster as well, push it, and deploy again</source>
        <translation>Flux non riesce a decifrare un file del repository dei workload: non è stato cifrato per la chiave del cluster. Cifralo anche per secrets.cluster, fai push e ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 depends on %2, which was removed from the workloads repository; restore it, or remove it from dependsOn in that repository</source>
        <translation>%1 dipende da %2, che è stata rimossa dal repository dei workload; ripristinala, oppure rimuovila da dependsOn in quel repository</translation>
    </message>
    <message>
        <source>waiting for Flux to start reconciling</source>
        <translation>in attesa che Flux avvii la riconciliazione</translation>
    </message>
    <message>
        <source>%1 is up to date</source>
        <translation>%1 è aggiornato</translation>
    </message>
    <message>
        <source>pushing the changes to %1</source>
        <translation>push delle modifiche su %1</translation>
    </message>
    <message>
        <source>loading the Flux manifests</source>
        <translation>caricamento dei manifest di Flux</translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to accept %1</source>
        <translation>in attesa che l’API Kubernetes accetti %1</translation>
    </message>
    <message>
        <source>Flux %1 is running</source>
        <translation>Flux %1 è in esecuzione</translation>
    </message>
    <message>
        <source>Flux is at revision %1</source>
        <translation>Flux è alla revisione %1</translation>
    </message>
    <message numerus="yes">
        <source>Flux is at revision %1; %n certificate(s) restored from the previous cluster</source>
        <translation>
            <numerusform>Flux è alla revisione %1; %n certificato ripristinato dal cluster precedente</numerusform>
            <numerusform>Flux è alla revisione %1; %n certificati ripristinati dal cluster precedente</numerusform>
        </translation>
    </message>
    <message>
        <source>reading the certificates from the cluster</source>
        <translation>lettura dei certificati dal cluster</translation>
    </message>
    <message>
        <source>pushing the castle&apos;s files to %1</source>
        <translation>push dei file del castello su %1</translation>
    </message>
    <message>
        <source>the certificates of this cluster may not have been saved, so the next cluster has to request new ones: %1</source>
        <translation>i certificati di questo cluster potrebbero non essere stati salvati, quindi il prossimo cluster dovrà richiederne di nuovi: %1</translation>
    </message>
    <message>
        <source>no certificates to save</source>
        <translation>nessun certificato da salvare</translation>
    </message>
    <message numerus="yes">
        <source>%n certificate(s) saved</source>
        <translation>
            <numerusform>%n certificato salvato</numerusform>
            <numerusform>%n certificati salvati</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting for Flux to stop managing %1</source>
        <translation>in attesa che Flux smetta di gestire %1</translation>
    </message>
    <message>
        <source>the workloads repository still includes Longhorn, in lines that were edited outside Castello. Remove %1 from the repository and deploy again. Nothing was removed</source>
        <translation>il repository dei workload include ancora Longhorn, in righe modificate al di fuori di Castello. Rimuovi %1 dal repository e ripeti il deploy. Non è stato rimosso nulla</translation>
    </message>
    <message>
        <source>waiting for Longhorn to be uninstalled: %1</source>
        <translation>in attesa che Longhorn sia disinstallato: %1</translation>
    </message>
    <message>
        <source>waiting for Longhorn to be uninstalled</source>
        <translation>in attesa che Longhorn sia disinstallato</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>nessuna risposta</translation>
    </message>
    <message>
        <source>events and usage data cannot be saved in %1; free up disk space, or make the folder writable</source>
        <translation>impossibile salvare eventi e dati di utilizzo in %1; libera spazio sul disco o rendi scrivibile la cartella</translation>
    </message>
    <message>
        <source>%1 has no pods, so it has no log; check its events for the cause</source>
        <translation>%1 non ha pod, quindi non ha log; cerca la causa nei suoi eventi</translation>
    </message>
    <message>
        <source>%1 does not respond.</source>
        <translation>%1 non risponde.</translation>
    </message>
    <message>
        <source>the secrets file %1 is missing, and the machines cannot be accessed without it; restore the file from Git</source>
        <translation>manca il file dei segreti %1, senza il quale non si può accedere alle macchine; ripristina il file da Git</translation>
    </message>
    <message>
        <source>%1 declares no port; specify the port that it listens on</source>
        <translation>%1 non dichiara alcuna porta; indica la porta su cui è in ascolto</translation>
    </message>
    <message>
        <source>port %1 of this computer cannot be used; choose another port</source>
        <translation>impossibile usare la porta %1 di questo computer; scegli un’altra porta</translation>
    </message>
    <message>
        <source>waiting for %1 to run with the current config</source>
        <translation>in attesa che %1 sia in esecuzione con la configurazione attuale</translation>
    </message>
    <message>
        <source>waiting for kube-apiserver on %1 to stay ready</source>
        <translation>in attesa che kube-apiserver su %1 resti pronto</translation>
    </message>
    <message>
        <source>%1 is running, but its host %2 is cut off from the other hosts; restore the connection between the hosts</source>
        <translation>%1 è in esecuzione, ma il suo host %2 è isolato dagli altri host; ripristina la connessione tra gli host</translation>
    </message>
    <message>
        <source>waiting for the machine to pull %1</source>
        <translation>in attesa che la macchina scarichi %1</translation>
    </message>
    <message>
        <source>waiting for the system extensions to be installed</source>
        <translation>in attesa che le estensioni di sistema siano installate</translation>
    </message>
    <message>
        <source>waiting for the machine to finish rebooting</source>
        <translation>in attesa che la macchina completi il riavvio</translation>
    </message>
    <message>
        <source>the deploy timed out %1; check the machine&apos;s console, and deploy again</source>
        <translation>il deploy è andato in timeout %1; controlla la console della macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to respond</source>
        <translation>in attesa che l’API Kubernetes risponda</translation>
    </message>
    <message>
        <source>the machine has joined the cluster and needs a pod network, but Castello installs none with “cni: none”</source>
        <translation>la macchina è entrata nel cluster e richiede una rete dei pod, ma con “cni: none” Castello non ne installa alcuna</translation>
    </message>
    <message>
        <source>Install your CNI, then deploy again. To get access to the cluster, run</source>
        <translation>Installa il tuo CNI, poi ripeti il deploy. Per accedere al cluster, esegui</translation>
    </message>
    <message>
        <source>waiting for a control plane to provide the kubeconfig</source>
        <translation>in attesa che un control plane fornisca il kubeconfig</translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to be ready at %1</source>
        <translation>in attesa che l&apos;API Kubernetes sia pronta su %1</translation>
    </message>
    <message>
        <source>waiting for the Kubernetes node to be Ready</source>
        <translation>in attesa che il nodo Kubernetes sia Ready</translation>
    </message>
    <message>
        <source>waiting for the machine to report its state</source>
        <translation>in attesa che la macchina comunichi il suo stato</translation>
    </message>
    <message>
        <source>waiting for the Kubernetes node to be deleted</source>
        <translation>in attesa che il nodo Kubernetes sia eliminato</translation>
    </message>
    <message>
        <source>waiting for pods to be evicted (%1 left)</source>
        <translation>in attesa dell&apos;eviction dei pod (rimasti: %1)</translation>
    </message>
    <message>
        <source>waiting until %1 can be evicted: %2</source>
        <translation>in attesa che sia possibile l’eviction di %1: %2</translation>
    </message>
    <message>
        <source>another machine responds at %1: its SMBIOS UUID is %2, not %3. Free the address, then deploy again</source>
        <translation>all&apos;indirizzo %1 risponde un&apos;altra macchina: il suo UUID SMBIOS è %2, non %3. Libera l&apos;indirizzo, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 has no network interface with the planned MAC address %2; destroy the machine and deploy again</source>
        <translation>%1 non ha un&apos;interfaccia di rete con l&apos;indirizzo MAC pianificato %2; distruggi la macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for all services of the machine to run</source>
        <translation>in attesa che tutti i servizi della macchina siano in esecuzione</translation>
    </message>
    <message>
        <source>waiting for Talos to reach the stage “running”</source>
        <translation>in attesa che Talos raggiunga la fase “running”</translation>
    </message>
    <message>
        <source>waiting for the iSCSI service to run</source>
        <translation>in attesa che il servizio iSCSI sia in esecuzione</translation>
    </message>
    <message>
        <source>waiting for the volume %1 to be ready</source>
        <translation>in attesa che il volume %1 sia pronto</translation>
    </message>
    <message>
        <source>the secrets for %1 are missing; deploy again</source>
        <translation>mancano i segreti per %1; ripeti il deploy</translation>
    </message>
    <message>
        <source>the machine is in maintenance mode again: its installation failed, or it was restarted in the meantime. Check that it can pull its installer image, and deploy again</source>
        <translation>la macchina è di nuovo in modalità di manutenzione: l&apos;installazione non è riuscita, o è stata riavviata nel frattempo. Verifica che possa scaricare l&apos;immagine dell&apos;installer e ripeti il deploy</translation>
    </message>
    <message>
        <source>another machine responds at the address of %1; nothing was sent to it</source>
        <translation>all’indirizzo di %1 risponde un’altra macchina; non le è stato inviato nulla</translation>
    </message>
    <message>
        <source>%1 is no longer waiting for its config; deploy again</source>
        <translation>%1 non è più in attesa della configurazione; ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for the machine to validate the config</source>
        <translation>in attesa che la macchina convalidi la configurazione</translation>
    </message>
    <message>
        <source>waiting for the machine to accept the config</source>
        <translation>in attesa che la macchina accetti la configurazione</translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond at %1</source>
        <translation>in attesa che l&apos;API Talos risponda su %1</translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond with the cluster&apos;s certificate</source>
        <translation>in attesa che l&apos;API Talos risponda con il certificato del cluster</translation>
    </message>
    <message>
        <source>waiting for Talos to boot from disk</source>
        <translation>in attesa che Talos si avvii dal disco</translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond with the cluster&apos;s certificate; last error: %1</source>
        <translation>in attesa che l&apos;API Talos risponda con il certificato del cluster; ultimo errore: %1</translation>
    </message>
    <message>
        <source>%1 already exists as VM %2; remove that VM first</source>
        <translation>%1 esiste già come VM %2; rimuovi prima quella VM</translation>
    </message>
    <message>
        <source>VM %1 does not exist or is not visible to Castello; %2</source>
        <translation>la VM %1 non esiste o non è visibile a Castello; %2</translation>
    </message>
    <message>
        <source>no PVC has a volume; deploy the application first</source>
        <translation>nessun PVC ha un volume; esegui prima il deploy dell’applicazione</translation>
    </message>
    <message>
        <source>the Kubernetes API of %1 does not respond, so no backup was made</source>
        <translation>l&apos;API Kubernetes di %1 non risponde, quindi non è stato eseguito alcun backup</translation>
    </message>
    <message>
        <source>%1 reports that the VM is running or locked</source>
        <translation>%1 segnala che la VM è in esecuzione o bloccata</translation>
    </message>
    <message>
        <source>Castello cannot confirm that the machine is off: a host that has only lost its network does not respond either. If the machine is still running, two machines will write to the same volumes and destroy their data. Continue only if you have verified that %1 is powered off.</source>
        <translation>Castello non può confermare che la macchina sia spenta: anche un host che ha solo perso la rete non risponde. Se la macchina è ancora in esecuzione, due macchine scriveranno sugli stessi volumi e ne distruggeranno i dati. Prosegui solo se hai verificato che %1 è spento.</translation>
    </message>
    <message>
        <source>Traefik responds at %1, and these hosts have ready pods: %2. No request was sent to them, because this computer does not trust their certificates.</source>
        <translation>Traefik risponde su %1 e questi host hanno pod pronti: %2. Non è stata inviata loro alcuna richiesta, perché questo computer non considera attendibili i loro certificati.</translation>
    </message>
    <message>
        <source>%1 has no machines. %2 will be deployed, and the remaining resources of %1 will be destroyed.</source>
        <translation>%1 non ha macchine. Verrà eseguito il deploy di %2 e le risorse rimanenti di %1 verranno distrutte.</translation>
    </message>
    <message>
        <source>%1 will be backed up and powered off. Its applications are unavailable until %2 has restored the data. The old cluster is destroyed once the applications are healthy and their ingress is reachable on the new cluster.</source>
        <translation>Dopo il backup, %1 verrà spento. Le sue applicazioni non saranno disponibili finché %2 non avrà ripristinato i dati. Il vecchio cluster viene distrutto quando sul nuovo le applicazioni funzionano e il loro ingress è raggiungibile.</translation>
    </message>
    <message>
        <source>%1 will be powered off without a final backup, and destroyed once the applications are healthy on %2. No volumes are transferred. Only their earlier backups are kept.</source>
        <translation>%1 verrà spento senza un backup finale e distrutto quando le applicazioni funzioneranno su %2. Nessun volume viene trasferito. Restano solo i loro backup precedenti.</translation>
    </message>
    <message>
        <source>%1 is not a Deployment or StatefulSet, so it cannot be scaled</source>
        <translation>%1 non è un Deployment né uno StatefulSet, quindi non può essere scalato</translation>
    </message>
    <message>
        <source>%1 is not a Deployment, StatefulSet or DaemonSet, so it cannot be restarted with a rollout</source>
        <translation>%1 non è un Deployment, uno StatefulSet né un DaemonSet, quindi non può essere riavviato con un rollout</translation>
    </message>
    <message>
        <source>The workload becomes unavailable.</source>
        <translation>Il workload non sarà più disponibile.</translation>
    </message>
    <message>
        <source>The PVCs of the removed replicas are deleted, with their data.</source>
        <translation>I PVC delle repliche rimosse vengono eliminati, con i loro dati.</translation>
    </message>
    <message>
        <source>The change lasts until the Helm release is upgraded. To make it permanent, change the release&apos;s values.</source>
        <translation>La modifica resta fino all&apos;aggiornamento della release Helm. Per renderla permanente, cambia i values della release.</translation>
    </message>
    <message>
        <source>This workload is part of Flux, so Flux may not be able to revert the change.</source>
        <translation>Questo workload fa parte di Flux, quindi Flux potrebbe non riuscire ad annullare la modifica.</translation>
    </message>
    <message>
        <source>Flux will revert this to the value in Git. For a temporary change, suspend Flux. For a permanent change, edit the castle file or the repository.</source>
        <translation>Flux ripristinerà il valore presente in Git. Per una modifica temporanea, sospendi Flux. Per una modifica permanente, modifica il file del castello o il repository.</translation>
    </message>
    <message>
        <source>No new pods are scheduled on the node until you uncordon it.</source>
        <translation>Sul nodo non vengono schedulati nuovi pod finché non togli il cordon.</translation>
    </message>
    <message>
        <source>The node is not drained, because no other node can take its pods.</source>
        <translation>Il drain del nodo non viene eseguito, perché nessun altro nodo può ospitare i suoi pod.</translation>
    </message>
    <message>
        <source>Restore %1 into a new volume while the pods keep running</source>
        <translation>Ripristina %1 in un nuovo volume mentre i pod restano in esecuzione</translation>
    </message>
    <message>
        <source>Recreate the PVC for the new volume, and restart its pods</source>
        <translation>Ricrea il PVC per il nuovo volume e riavvia i suoi pod</translation>
    </message>
    <message>
        <source>The application will no longer see data written after the backup. That data stays in the volume %1 until you delete the volume or destroy the cluster.</source>
        <translation>L’applicazione non vedrà più i dati scritti dopo il backup. Quei dati restano nel volume %1 finché non elimini il volume o distruggi il cluster.</translation>
    </message>
    <message>
        <source>%1 is a machine, not a workload; to add or remove machines, set the count of its group and deploy</source>
        <translation>%1 è una macchina, non un workload; per aggiungere o rimuovere macchine, imposta il count del suo gruppo ed esegui il deploy</translation>
    </message>
    <message>
        <source>%1 is not a machine of this castle; its machines are: %2</source>
        <translation>%1 non è una macchina di questo castello; le sue macchine sono: %2</translation>
    </message>
    <message>
        <source>Castello cannot confirm that %1 is off, so nothing was done. If you have verified that it is powered off, add --host-is-off</source>
        <translation>Castello non può confermare che %1 sia spento, quindi non è stato fatto nulla. Se hai verificato che è spento, aggiungi --host-is-off</translation>
    </message>
    <message>
        <source>etcd has quorum and needs no recovery; nothing was done</source>
        <translation>etcd ha il quorum e non richiede un ripristino; non è stato fatto nulla</translation>
    </message>
    <message>
        <source>the state of etcd on %1 is not known, so etcd may still have quorum; nothing was done. Check that this computer can reach port 50000 on those machines. If a machine is permanently lost, destroy its VM and run this again</source>
        <translation>lo stato di etcd su %1 non è noto, quindi etcd potrebbe avere ancora il quorum; non è stato fatto nulla. Controlla che questo computer raggiunga la porta 50000 di quelle macchine. Se una macchina è persa definitivamente, distruggi la sua VM e riprova</translation>
    </message>
    <message>
        <source>%1 is only powered off and may still have etcd data</source>
        <translation>%1 è solo spenta e potrebbe avere ancora i dati di etcd</translation>
    </message>
    <message>
        <source>If it can never start again, destroy its VM and recover again. Otherwise start it, so that etcd regains quorum</source>
        <translation>Se non potrà più avviarsi, distruggi la sua VM e ripeti il ripristino. Altrimenti avviala, così etcd recupera il quorum</translation>
    </message>
    <message>
        <source>%1 may still have etcd data and are enough for quorum. Wait a few minutes for them to reconnect. If they cannot, use --from to specify a snapshot that replaces their data. Nothing was done</source>
        <translation>%1 potrebbero avere ancora i dati di etcd e bastano per il quorum. Attendi qualche minuto che si riconnettano. Se non ci riescono, indica con --from uno snapshot che sostituisca i loro dati. Non è stato fatto nulla</translation>
    </message>
    <message>
        <source>no control plane has etcd data, and there is no snapshot in %1; specify one with --from</source>
        <translation>nessun control plane ha dati di etcd e in %1 non c’è alcuno snapshot; indicane uno con --from</translation>
    </message>
    <message>
        <source>waiting for %1 to restart without its etcd data</source>
        <translation>in attesa che %1 si riavvii senza i suoi dati di etcd</translation>
    </message>
    <message>
        <source>%1 did not come back after its etcd data was wiped; check its console, then run this again</source>
        <translation>%1 non è ripartita dopo la cancellazione dei suoi dati di etcd; controlla la sua console, poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>uploading the snapshot to %1</source>
        <translation>invio dello snapshot a %1</translation>
    </message>
    <message>
        <source>waiting for etcd to start on %1</source>
        <translation>in attesa che etcd si avvii su %1</translation>
    </message>
    <message>
        <source>etcd did not start on %1 with that snapshot. “talosctl logs etcd” shows why. Run this again, if necessary with another snapshot in --from</source>
        <translation>etcd non si è avviato su %1 con quello snapshot. “talosctl logs etcd” mostra il motivo. Esegui di nuovo questo comando, se necessario con un altro snapshot in --from</translation>
    </message>
    <message>
        <source>downloading the etcd data from %1</source>
        <translation>download dei dati di etcd da %1</translation>
    </message>
    <message>
        <source>the etcd data of %1 is saved in %2</source>
        <translation>i dati di etcd di %1 sono salvati in %2</translation>
    </message>
    <message>
        <source>the secrets file %1 is missing; restore it from Git, because the machines cannot be accessed without it</source>
        <translation>manca il file dei segreti %1; ripristinalo da Git, perché senza di esso non si può accedere alle macchine</translation>
    </message>
    <message>
        <source>%1 received the snapshot in an earlier run and does not respond. Wait until it responds, or start it. If it is permanently lost, destroy its VM. Then run this again</source>
        <translation>%1 ha ricevuto lo snapshot in un’esecuzione precedente e non risponde. Attendi che risponda, oppure avviala. Se è persa definitivamente, distruggi la sua VM. Poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>there is no control plane on which etcd could be recovered</source>
        <translation>non c&apos;è alcun control plane su cui ripristinare etcd</translation>
    </message>
    <message>
        <source>etcd has permanently lost quorum. It will be recovered from the data on %1, which is the newest available. A copy of that data is first saved next to the castle file.</source>
        <translation>etcd ha perso definitivamente il quorum. Verrà ripristinato dai dati su %1, i più recenti disponibili. Prima ne viene salvata una copia accanto al file del castello.</translation>
    </message>
    <message>
        <source>etcd has permanently lost quorum. It will be recovered from %1.</source>
        <translation>etcd ha perso definitivamente il quorum. Verrà ripristinato da %1.</translation>
    </message>
    <message>
        <source>All changes made in the cluster since %1 (%2 ago) will be lost.</source>
        <comment>time, age</comment>
        <translation>Tutte le modifiche fatte nel cluster dal %1 (%2 fa) andranno perse.</translation>
    </message>
    <message>
        <source>All changes made in the cluster since that snapshot was taken will be lost.</source>
        <translation>Tutte le modifiche fatte nel cluster dopo la creazione di quello snapshot andranno perse.</translation>
    </message>
    <message>
        <source>%1 will be wiped, except for its config and its data disks, and restarted.</source>
        <translation>%1 verrà cancellata, tranne la configurazione e i dischi dati, e riavviata.</translation>
    </message>
    <message>
        <source>If you can bring %1 back, stop here and start those machines instead. Then nothing is lost.</source>
        <translation>Se puoi rimettere in funzione %1, fermati qui e avvia quelle macchine. Così non si perde nulla.</translation>
    </message>
    <message>
        <source>%1 does not respond and may have old etcd data. It must not rejoin the cluster with that data. Start its host disconnected from the network, and destroy the VM on that host.</source>
        <translation>%1 non risponde e potrebbe avere vecchi dati di etcd. Non deve rientrare nel cluster con quei dati. Avvia il suo host scollegato dalla rete e distruggi la VM su quell’host.</translation>
    </message>
    <message>
        <source>Volumes on other disks keep their data. Longhorn loses track of replicas that are newer than the recovered etcd data.</source>
        <translation>I volumi su altri dischi conservano i dati. Longhorn perde traccia delle repliche più recenti dei dati di etcd ripristinati.</translation>
    </message>
    <message>
        <source>%1 is not a PVC with a volume; use one of these: %2</source>
        <translation>%1 non è un PVC con un volume; usa uno di questi: %2</translation>
    </message>
    <message>
        <source>a restore of %1 is not finished; run a deploy to continue it</source>
        <translation>un ripristino di %1 non è terminato; esegui un deploy per proseguirlo</translation>
    </message>
    <message>
        <source>the PVC %1 sets its own volumeName; restore the backup in the Longhorn UI, and set volumeName to the new volume</source>
        <translation>il PVC %1 imposta un proprio volumeName; ripristina il backup nella UI di Longhorn e imposta volumeName sul nuovo volume</translation>
    </message>
    <message>
        <source>the control plane VIP</source>
        <translation>il VIP del control plane</translation>
    </message>
    <message>
        <source>another device responds at %1, port %2, but this address is planned for %3</source>
        <translation>un altro dispositivo risponde su %1, porta %2, ma questo indirizzo è previsto per %3</translation>
    </message>
    <message>
        <source>a device refuses connections at %1, but this address is planned for %2</source>
        <translation>un dispositivo rifiuta le connessioni su %1, ma questo indirizzo è previsto per %2</translation>
    </message>
    <message>
        <source>free the address, or choose other addresses</source>
        <translation>libera l’indirizzo o scegli altri indirizzi</translation>
    </message>
    <message>
        <source>the Image Factory could not be queried for Talos %1: %2</source>
        <translation>impossibile interrogare la Image Factory per Talos %1: %2</translation>
    </message>
    <message>
        <source>make sure that this computer can reach the Image Factory, set sources.imageFactory to your own, or upload the image from a file</source>
        <translation>verifica che questo computer raggiunga la Image Factory, indica la tua in sources.imageFactory, oppure carica l&apos;immagine da un file</translation>
    </message>
    <message>
        <source>choose an available version; the newest is %1</source>
        <translation>scegli una versione disponibile; la più recente è %1</translation>
    </message>
    <message>
        <source>there is no age identity in %1 to decrypt the castle&apos;s secrets</source>
        <translation>%1 non contiene un&apos;identità age per decifrare i segreti del castello</translation>
    </message>
    <message>
        <source>create one with “castello identity new” or by connecting to the provider in the window; to store an existing one, run “castello secret set %1”</source>
        <translation>creane una con “castello identity new” o collegandoti al provider nella finestra; per salvarne una esistente, esegui “castello secret set %1”</translation>
    </message>
    <message>
        <source>you are not one of the castle&apos;s operators, so you could not decrypt its secrets on this computer</source>
        <translation>non sei tra gli operatori del castello, quindi su questo computer non potresti decifrarne i segreti</translation>
    </message>
    <message>
        <source>add your age recipient (public key) to secrets.operators: %1</source>
        <translation>aggiungi il tuo destinatario age (chiave pubblica) a secrets.operators: %1</translation>
    </message>
    <message>
        <source>to destroy it, turn Protection off in the VM&apos;s options on %1</source>
        <translation>per distruggerla, disattiva Protezione nelle opzioni della VM su %1</translation>
    </message>
    <message>
        <source>backups need the bucket&apos;s credentials (KEY-ID:SECRET), but %1 has no entry “%2”; %3</source>
        <translation>i backup richiedono le credenziali del bucket (KEY-ID:SECRET), ma %1 non contiene la voce “%2”; %3</translation>
    </message>
    <message>
        <source>the key store entry “%1” does not contain bucket credentials; store them as KEY-ID:SECRET</source>
        <translation>la voce “%1” dell’archivio delle chiavi non contiene le credenziali di un bucket; salvale come KEY-ID:SECRET</translation>
    </message>
    <message>
        <source>%1 cannot be read, or has invalid YAML on line %2; correct it, or delete it and export it again</source>
        <translation>%1 non è leggibile, o contiene YAML non valido alla riga %2; correggilo, oppure eliminalo ed esportalo di nuovo</translation>
    </message>
    <message>
        <source>this computer does not know the SSH host key for %1, which Flux needs to verify the server; connect to the server once with ssh, verify the fingerprint, and try again</source>
        <translation>questo computer non conosce la chiave host SSH di %1, necessaria a Flux per verificare il server; collegati una volta al server con ssh, verifica l’impronta e riprova</translation>
    </message>
    <message>
        <source>the castle&apos;s files cannot be stored in Git: %1</source>
        <translation>impossibile salvare in Git i file del castello: %1</translation>
    </message>
    <message>
        <source>the key store entry “%1” is not a registry login; store it as USER:PASSWORD</source>
        <translation>la voce “%1” dell’archivio delle chiavi non contiene le credenziali di un registry; salvale come UTENTE:PASSWORD</translation>
    </message>
    <message>
        <source>reading your age identity from the key store</source>
        <translation>lettura della tua identità age dall&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets. Run “castello identity new” to create an age identity, then add the recipient (public key) that it prints to secrets.operators</source>
        <translation>il castello non indica alcun operatore che possa leggerne i segreti. Esegui “castello identity new” per creare un&apos;identità age, poi aggiungi a secrets.operators il destinatario (chiave pubblica) mostrato</translation>
    </message>
    <message>
        <source>there is no operator&apos;s age identity in %1. Create one with “castello identity new”, or store an existing one with “castello secret set %2”</source>
        <translation>%1 non contiene l&apos;identità age dell&apos;operatore. Creane una con “castello identity new”, oppure salvane una esistente con “castello secret set %2”</translation>
    </message>
    <message>
        <source>the upgrade timed out %1, and makes no further changes</source>
        <translation>l&apos;aggiornamento è andato in timeout %1 e non apporta altre modifiche</translation>
    </message>
    <message>
        <source>waiting for %1 to be ready in version %2</source>
        <translation>in attesa che %1 sia pronto nella versione %2</translation>
    </message>
    <message>
        <source>waiting for the rollout of %1</source>
        <translation>in attesa del rollout di %1</translation>
    </message>
    <message>
        <source>the upgrade timed out %1, and makes no further changes to the machine. Open the machine&apos;s console. If it keeps rebooting, choose the older Talos version in the boot menu, and make that permanent with “talosctl rollback”. If the menu has no older version, destroy the VM; a deploy with the old versions recreates it. Then deploy again</source>
        <translation>l’aggiornamento è andato in timeout %1 e non apporta altre modifiche alla macchina. Apri la console della macchina. Se si riavvia di continuo, scegli la versione precedente di Talos nel menu di avvio e rendila permanente con “talosctl rollback”. Se il menu non ha una versione precedente, distruggi la VM; un deploy con le vecchie versioni la ricrea. Poi ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for Talos %1 to be installed</source>
        <translation>in attesa che Talos %1 sia installato</translation>
    </message>
    <message>
        <source>the installer of Talos %1 failed on %2, which still runs %3. Fix the reported error and deploy again; the machine is rebooted first</source>
        <translation>l&apos;installer di Talos %1 non è riuscito su %2, che esegue ancora %3. Correggi l&apos;errore segnalato e ripeti il deploy; prima la macchina viene riavviata</translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which is not the version that the plan expected; deploy again</source>
        <translation>%1 esegue Talos %2, che non è la versione prevista dal piano; ripeti il deploy</translation>
    </message>
    <message>
        <source>waiting for %1 to be Ready</source>
        <translation>in attesa che %1 sia Ready</translation>
    </message>
    <message>
        <source>waiting for Longhorn to rebuild the replicas of %1</source>
        <translation>in attesa che Longhorn ricostruisca le repliche di %1</translation>
    </message>
    <message>
        <source>the upgrade continues only in a healthy cluster, and timed out %1</source>
        <translation>l&apos;aggiornamento prosegue solo se il cluster funziona correttamente, ed è andato in timeout %1</translation>
    </message>
    <message>
        <source>No newer versions were found.</source>
        <translation>Non sono state trovate versioni più recenti.</translation>
    </message>
    <message>
        <source>Talos %1 is available, but requires a newer version of Castello.</source>
        <translation>È disponibile Talos %1, ma richiede una versione più recente di Castello.</translation>
    </message>
    <message>
        <source>%1 was updated with the current volumes.</source>
        <translation>%1 è stato aggiornato con i volumi attuali.</translation>
    </message>
    <message>
        <source>Longhorn is not running with a backup target; deploy the castle first</source>
        <translation>Longhorn non è in esecuzione con una destinazione dei backup; esegui prima il deploy del castello</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target %1; check that the target is running, that it allows access from the machines, and that you have deployed the castle with this target</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup %1; controlla che sia attiva, che consenta l’accesso alle macchine e che il deploy del castello sia stato eseguito con questa destinazione</translation>
    </message>
    <message>
        <source>waiting for Longhorn to read its backup target</source>
        <translation>in attesa che Longhorn legga la destinazione dei backup</translation>
    </message>
    <message>
        <source>waiting for %1 to be bound to the restored volume</source>
        <translation>in attesa che %1 sia associato al volume ripristinato</translation>
    </message>
    <message>
        <source>%1 is not bound to the restored volume, because a pod that uses it does not terminate. Make sure that the pod terminates, and restore again</source>
        <translation>%1 non è associato al volume ripristinato, perché un pod che lo usa non termina. Fai in modo che il pod termini e ripeti il ripristino</translation>
    </message>
    <message>
        <source>these pods do not terminate: %1</source>
        <translation>questi pod non terminano: %1</translation>
    </message>
    <message numerus="yes">
        <source>waiting for %n pod(s) with volumes to terminate</source>
        <translation>
            <numerusform>in attesa che termini %n pod con volumi</numerusform>
            <numerusform>in attesa che terminino %n pod con volumi</numerusform>
        </translation>
    </message>
    <message>
        <source>the volume is new and was not backed up; try again</source>
        <translation>il volume è nuovo e non è stato incluso nel backup; riprova</translation>
    </message>
    <message>
        <source>the pod %1 started during the backup and may have written data; try again</source>
        <translation>il pod %1 è partito durante il backup e potrebbe aver scritto dati; riprova</translation>
    </message>
    <message>
        <source>waiting for Longhorn to use the disks of %1</source>
        <translation>in attesa che Longhorn usi i dischi di %1</translation>
    </message>
    <message>
        <source>Longhorn no longer lists the node</source>
        <translation>Longhorn non elenca più il nodo</translation>
    </message>
    <message>
        <source>Longhorn still lists the node, because a volume has no other available replica</source>
        <translation>Longhorn elenca ancora il nodo, perché un volume non ha altre repliche disponibili</translation>
    </message>
    <message>
        <source>waiting for Longhorn to remove %1</source>
        <translation>in attesa che Longhorn rimuova %1</translation>
    </message>
    <message>
        <source>Longhorn cannot be queried while the Kubernetes API is down</source>
        <translation>non è possibile interrogare Longhorn mentre l’API Kubernetes non risponde</translation>
    </message>
    <message>
        <source>the backup target has only backups of this volume that are older than %1. Check that it is the target that the cluster used before. To restore the newest available backup, delete “time” from the volume&apos;s entry in %2</source>
        <translation>la destinazione dei backup ha solo backup di questo volume più vecchi di %1. Controlla che sia la destinazione usata in precedenza dal cluster. Per ripristinare il backup più recente disponibile, elimina “time” dalla voce del volume in %2</translation>
    </message>
    <message>
        <source>the backup target has neither the backup %1 of this volume nor a newer one. Check that it is the target that the cluster used before. To continue without the data, destroy the cluster, remove the volume&apos;s entry from %2, and deploy</source>
        <translation>la destinazione dei backup non ha né il backup %1 di questo volume né uno più recente. Controlla che sia la destinazione usata in precedenza dal cluster. Per proseguire senza i dati, distruggi il cluster, rimuovi la voce del volume da %2 ed esegui il deploy</translation>
    </message>
    <message>
        <source>waiting for Longhorn to find the backup</source>
        <translation>in attesa che Longhorn trovi il backup</translation>
    </message>
    <message>
        <source>the restore failed; the backup is intact. Check that the backup target is running and that the machines have free disk space, and try again</source>
        <translation>il ripristino non è riuscito; il backup è intatto. Controlla che la destinazione dei backup sia attiva e che le macchine abbiano spazio libero su disco, poi riprova</translation>
    </message>
    <message>
        <source>the volume %1 was created without its data, possibly from Git. Remove it from Git, delete it, and deploy again. Until then, its label %2 prevents scheduled backups from replacing the good backups</source>
        <translation>il volume %1 è stato creato senza i suoi dati, forse da Git. Rimuovilo da Git, eliminalo e ripeti il deploy. Fino ad allora la sua label %2 impedisce ai backup pianificati di sostituire quelli validi</translation>
    </message>
    <message>
        <source>restoring the data of %1: %2%</source>
        <translation>ripristino dei dati di %1: %2%</translation>
    </message>
    <message>
        <source>Longhorn did not take a snapshot of the volume in time</source>
        <translation>Longhorn non ha creato in tempo uno snapshot del volume</translation>
    </message>
    <message>
        <source>waiting for the snapshot of %1</source>
        <translation>in attesa dello snapshot di %1</translation>
    </message>
    <message>
        <source>the backup failed; check that the backup target is running and has free space</source>
        <translation>il backup non è riuscito; controlla che la destinazione dei backup sia attiva e abbia spazio libero</translation>
    </message>
    <message>
        <source>the backup has been stuck at %1% for half an hour; check the backup target</source>
        <translation>il backup è fermo a %1% da mezz’ora; controlla la destinazione dei backup</translation>
    </message>
    <message>
        <source>waiting for the backup of %1: %2%</source>
        <translation>in attesa del backup di %1: %2%</translation>
    </message>
    <message>
        <source>the volume is faulted and cannot be read; bring the machines that hold its replicas back online</source>
        <translation>il volume è in stato faulted e non è leggibile; rimetti in funzione le macchine che ospitano le sue repliche</translation>
    </message>
    <message>
        <source>the cluster is unreachable; run a deploy to start its machines</source>
        <translation>il cluster non è raggiungibile; esegui un deploy per avviarne le macchine</translation>
    </message>
    <message>
        <source>the cluster is unreachable, so the volume list is not updated</source>
        <translation>il cluster non è raggiungibile, quindi l’elenco dei volumi non viene aggiornato</translation>
    </message>
    <message>
        <source>these pods kept running because they have no controller that could be paused, so their backups are only crash-consistent, as after a power failure: %1</source>
        <translation>questi pod sono rimasti in esecuzione perché non hanno un controller che si possa sospendere, quindi i loro backup sono solo crash-consistent, come dopo un’interruzione di corrente: %1</translation>
    </message>
    <message>
        <source>machines may still be cordoned and applications stopped; run a deploy to start them again</source>
        <translation>le macchine potrebbero essere ancora in cordon e le applicazioni ferme; esegui un deploy per farle ripartire</translation>
    </message>
    <message>
        <source>the final backup failed, so nothing was destroyed; to destroy without a backup, add “--without-data”. %1</source>
        <translation>il backup finale non è riuscito, quindi non è stato distrutto nulla; per distruggere senza backup, aggiungi “--without-data”. %1</translation>
    </message>
    <message>
        <source>the PVC was deleted in the meantime; deploy again</source>
        <translation>nel frattempo il PVC è stato eliminato; ripeti il deploy</translation>
    </message>
    <message>
        <source>restored from the backup of %1</source>
        <translation>ripristinato dal backup del %1</translation>
    </message>
    <message>
        <source>Resources of %1 may exist in %2 and incur charges.</source>
        <translation>In %2 potrebbero esistere risorse di %1, che generano costi.</translation>
    </message>
    <message>
        <source>No billable resources exist in %1.</source>
        <translation>In %1 non esistono risorse a pagamento.</translation>
    </message>
    <message>
        <source>the address %1 of %2 is used by VM %3 (%4) on %5, which does not belong to this castle; change the address, or remove that VM</source>
        <translation>l&apos;indirizzo %1 di %2 è usato dalla VM %3 (%4) su %5, che non appartiene a questo castello; cambia l&apos;indirizzo o rimuovi quella VM</translation>
    </message>
    <message>
        <source>the run finished, but resources of the cluster exist again; see the plan above and destroy again</source>
        <translation>l&apos;esecuzione è terminata, ma esistono di nuovo risorse del cluster; vedi il piano qui sopra e ripeti la distruzione</translation>
    </message>
    <message>
        <source>the castle or the cluster has changed since the plan was made, and more changes are now needed; nothing was done. Plan again and review the new plan</source>
        <translation>il castello o il cluster è cambiato dopo la creazione del piano e ora servono altre modifiche; non è stato fatto nulla. Rifai il piano e controllalo</translation>
    </message>
    <message>
        <source>the copy of the repository in %1 cannot be used; delete that folder, and check that the disk has free space</source>
        <translation>la copia del repository in %1 non è utilizzabile; elimina quella cartella e controlla che il disco abbia spazio libero</translation>
    </message>
    <message>
        <source>%1 denied access; load an authorized key into the ssh-agent (ssh-add), or register your key on the Git server</source>
        <translation>%1 ha negato l&apos;accesso; carica nell’ssh-agent una chiave autorizzata (ssh-add), oppure registra la tua chiave sul server Git</translation>
    </message>
    <message>
        <source>%1 denied access; store an authorized token with “castello secret set NAME”, and set the repository&apos;s credentials to that name in the castle file</source>
        <translation>%1 ha negato l&apos;accesso; salva un token autorizzato con “castello secret set NOME” e indica quel nome come credentials del repository nel file del castello</translation>
    </message>
    <message>
        <source>this computer does not know the SSH host key for %1; connect to the server once with ssh, verify the fingerprint, and try again</source>
        <translation>questo computer non conosce la chiave host SSH di %1; collegati una volta al server con ssh, verifica l’impronta e riprova</translation>
    </message>
    <message>
        <source>this computer does not trust the certificate of %1; if your server uses its own CA, add that CA to the system&apos;s trust store</source>
        <translation>questo computer non considera attendibile il certificato di %1; se il tuo server usa una propria CA, aggiungila alle CA attendibili del sistema</translation>
    </message>
    <message>
        <source>the repository %1 does not exist, or Castello has no access to it; create it as an empty repository, or correct gitops in the castle file</source>
        <translation>il repository %1 non esiste, o Castello non vi ha accesso; crealo come repository vuoto, oppure correggi gitops nel file del castello</translation>
    </message>
    <message>
        <source>%1 rejected the push; check the protection rules of the branch %2</source>
        <translation>%1 ha rifiutato il push; controlla le regole di protezione del branch %2</translation>
    </message>
    <message>
        <source>the repository in %1 cannot be used; run “git status” in that folder to see why</source>
        <translation>il repository in %1 non è utilizzabile; esegui “git status” in quella cartella per vedere il motivo</translation>
    </message>
    <message>
        <source>the castle file is in the repository %1, which is not a clone of %2; correct gitops.infrastructure.remote, or move the castle&apos;s files</source>
        <translation>il file del castello si trova nel repository %1, che non è un clone di %2; correggi gitops.infrastructure.remote, oppure sposta i file del castello</translation>
    </message>
    <message>
        <source>%1 is not on the branch “%2”, where the castle&apos;s files are stored; check out that branch, or correct gitops.infrastructure.branch</source>
        <translation>%1 non è sul branch “%2”, in cui vengono salvati i file del castello; passa a quel branch, oppure correggi gitops.infrastructure.branch</translation>
    </message>
    <message>
        <source>Git is configured to ignore %1, but nobody else can access the cluster without that file; remove it from .gitignore, or remove gitops.infrastructure from the castle file</source>
        <translation>Git è configurato per ignorare %1, ma senza quel file nessun altro può accedere al cluster; rimuovilo da .gitignore, oppure rimuovi gitops.infrastructure dal file del castello</translation>
    </message>
    <message>
        <source>Git is configured to apply a filter to %1 (.gitattributes, filter=%2), which Castello does not support; remove gitops.infrastructure from the castle file, and commit the castle&apos;s files yourself</source>
        <translation>Git è configurato per applicare un filtro a %1 (.gitattributes, filter=%2), cosa che Castello non supporta; rimuovi gitops.infrastructure dal file del castello e fai tu il commit dei file del castello</translation>
    </message>
    <message>
        <source>The request or its credentials contain a line break or control character; enter them again without it.</source>
        <translation>La richiesta o le sue credenziali contengono un&apos;interruzione di riga o un carattere di controllo; inseriscile di nuovo senza quel carattere.</translation>
    </message>
    <message>
        <source>“%1” is not a valid address; use the form https://HOST or https://HOST:PORT.</source>
        <translation>“%1” non è un indirizzo valido; usa la forma https://HOST o https://HOST:PORT.</translation>
    </message>
    <message numerus="yes">
        <source>%1 could not be reached within %n second(s); check the address and that the server is running.</source>
        <translation>
            <numerusform>Impossibile raggiungere %1 entro %n secondo; controlla l&apos;indirizzo e che il server sia attivo.</numerusform>
            <numerusform>Impossibile raggiungere %1 entro %n secondi; controlla l&apos;indirizzo e che il server sia attivo.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, port %2, could not be reached; check the address and that the server is running.</source>
        <translation>%1, porta %2, non è raggiungibile; controlla l&apos;indirizzo e che il server sia attivo.</translation>
    </message>
    <message>
        <source>The request was sent to %1, but the response was lost, so it is not known whether the request was carried out.</source>
        <translation>La richiesta è stata inviata a %1, ma la risposta è andata persa, quindi non è noto se sia stata eseguita.</translation>
    </message>
    <message numerus="yes">
        <source>no response within %n second(s)</source>
        <translation>
            <numerusform>nessuna risposta entro %n secondo</numerusform>
            <numerusform>nessuna risposta entro %n secondi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 did not respond within %n second(s).</source>
        <translation>
            <numerusform>%1 non ha risposto entro %n secondo.</numerusform>
            <numerusform>%1 non ha risposto entro %n secondi.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 closed the connection before it responded.</source>
        <translation>%1 ha chiuso la connessione prima di rispondere.</translation>
    </message>
    <message>
        <source>%1 did not accept the complete upload of %2; the server may be out of space, or Castello may lack permission to upload files.</source>
        <translation>%1 non ha accettato l&apos;upload completo di %2; il server potrebbe aver esaurito lo spazio, o Castello potrebbe non avere il permesso di caricare file.</translation>
    </message>
    <message>
        <source>The check of %1 was cancelled.</source>
        <translation>Il controllo di %1 è stato annullato.</translation>
    </message>
    <message>
        <source>%1, port %2, did not respond in time; check the address, and that no firewall blocks the connection.</source>
        <translation>%1, porta %2, non ha risposto in tempo; controlla l&apos;indirizzo e che nessun firewall blocchi la connessione.</translation>
    </message>
    <message>
        <source>%1, port %2, does not serve HTTPS; the usual port is %3.</source>
        <translation>%1, porta %2, non usa HTTPS; di solito la porta è %3.</translation>
    </message>
    <message>
        <source>%1 refused the connection after presenting its certificate; the client certificate probably does not belong to this cluster.</source>
        <translation>%1 ha rifiutato la connessione dopo aver presentato il suo certificato; probabilmente il certificato client non appartiene a questo cluster.</translation>
    </message>
    <message>
        <source>%1 could not be reached; check the address and that the server is running.</source>
        <translation>%1 non è raggiungibile; controlla l&apos;indirizzo e che il server sia attivo.</translation>
    </message>
    <message>
        <source>%1 belongs to this cluster, but its certificate (fingerprint %2) was issued for another name or address. The cluster renews the certificate shortly after a config change; if the error persists, check that the address is correct.</source>
        <translation>%1 appartiene a questo cluster, ma il suo certificato (impronta %2) è stato emesso per un altro nome o indirizzo. Il cluster rinnova il certificato poco dopo una modifica della configurazione; se l’errore persiste, controlla che l’indirizzo sia corretto.</translation>
    </message>
    <message>
        <source>The certificate of %1 is trusted, but was issued for another name; use a name that is in the certificate, or set the fingerprint to %2.</source>
        <translation>Il certificato di %1 è attendibile, ma è stato emesso per un altro nome; usa un nome presente nel certificato, oppure imposta l&apos;impronta su %2.</translation>
    </message>
    <message>
        <source>%1 presents a certificate that differs from the pinned one. If it was renewed and you trust it, set the fingerprint to %2.</source>
        <translation>%1 presenta un certificato diverso da quello fissato (pinned). Se è stato rinnovato ed è attendibile, imposta l&apos;impronta su %2.</translation>
    </message>
    <message>
        <source>%1 presents a certificate that the pinned CA did not sign, or that is not currently valid (fingerprint %2); check that the address belongs to this server. If the server&apos;s CA was recreated and you trust it, pin the new CA.</source>
        <translation>%1 presenta un certificato non firmato dalla CA fissata (pinned), o attualmente non valido (impronta %2); controlla che l&apos;indirizzo sia di questo server. Se la CA del server è stata ricreata ed è attendibile, fissa la nuova CA.</translation>
    </message>
    <message>
        <source>%1 presents a certificate that the cluster&apos;s CA did not sign (fingerprint %2); check that the address and the secrets bundle both belong to this cluster.</source>
        <translation>%1 presenta un certificato non firmato dalla CA del cluster (impronta %2); controlla che l&apos;indirizzo e il bundle dei segreti appartengano entrambi a questo cluster.</translation>
    </message>
    <message>
        <source>“%1” is not a SHA-256 fingerprint; use 32 pairs of hex digits: AA:BB:…</source>
        <translation>“%1” non è un&apos;impronta SHA-256; usa 32 coppie di cifre esadecimali: AA:BB:…</translation>
    </message>
    <message>
        <source>The Image Factory %1 did not list its versions; try again later.</source>
        <translation>La Image Factory %1 non ha elencato le sue versioni; riprova più tardi.</translation>
    </message>
    <message>
        <source>The Image Factory %1 builds a different image from the schematic than planned; use a factory that requires no login.</source>
        <translation>La Image Factory %1 genera dallo schematic un&apos;immagine diversa da quella pianificata; usa una factory che non richieda il login.</translation>
    </message>
    <message>
        <source>The Image Factory %1 has no such image; check the Talos version.</source>
        <translation>La Image Factory %1 non ha questa immagine; controlla la versione di Talos.</translation>
    </message>
    <message>
        <source>The Image Factory %1 cannot build the image now; try again later.</source>
        <translation>La Image Factory %1 al momento non può generare l&apos;immagine; riprova più tardi.</translation>
    </message>
    <message>
        <source>The image could not be downloaded from the Image Factory %1; try again later.</source>
        <translation>Impossibile scaricare l&apos;immagine dalla Image Factory %1; riprova più tardi.</translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) still running on %1; check what prevents the eviction, then try again.</source>
        <translation>
            <numerusform>%n pod è ancora in esecuzione su %1; verifica che cosa impedisce l&apos;eviction, poi riprova.</numerusform>
            <numerusform>%n pod sono ancora in esecuzione su %1; verifica che cosa impedisce l&apos;eviction, poi riprova.</numerusform>
        </translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready to respond; wait and try again.</source>
        <translation>L&apos;API Kubernetes su %1 non è pronta a rispondere; attendi e riprova.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 did not confirm the request; check whether it took effect before you repeat it.</source>
        <translation>L&apos;API Kubernetes su %1 non ha confermato la richiesta; verifica se ha avuto effetto prima di ripeterla.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 returned an error.</source>
        <translation>L&apos;API Kubernetes su %1 ha restituito un errore.</translation>
    </message>
    <message>
        <source>The response of the Kubernetes API is not JSON; check that the endpoint is a Kubernetes API.</source>
        <translation>La risposta dell&apos;API Kubernetes non è JSON; controlla che l&apos;endpoint sia un&apos;API Kubernetes.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not recognise the kind %2.</source>
        <translation>L’API Kubernetes su %1 non riconosce il tipo %2.</translation>
    </message>
    <message>
        <source>the lab&apos;s simulation of %1</source>
        <translation>la simulazione di %1 nel lab</translation>
    </message>
    <message>
        <source>%1 has no castle ID (metadata.id), so its machines could not be distinguished from those of other castles. “castello new FILE --from THIS” writes a copy with an ID; or rehearse this castle with --provider lab</source>
        <translation>%1 non ha un ID del castello (metadata.id), quindi le sue macchine non si distinguerebbero da quelle di altri castelli. “castello new FILE --from THIS” ne scrive una copia con un ID; oppure prova questo castello con --provider lab</translation>
    </message>
    <message>
        <source>No device responds at the addresses that the next deploy will use. Keep them out of your DHCP range.</source>
        <translation>Nessun dispositivo risponde agli indirizzi che userà il prossimo deploy. Tienili fuori dall&apos;intervallo DHCP.</translation>
    </message>
    <message>
        <source>%1 is only an example; set the URL of your own repository in the castle file</source>
        <translation>%1 è solo un esempio; imposta l&apos;URL del tuo repository nel file del castello</translation>
    </message>
    <message>
        <source>These are not valid AWS keys; enter them as ACCESS_KEY_ID:SECRET_ACCESS_KEY.</source>
        <translation>Queste non sono chiavi AWS valide; inseriscile come ACCESS_KEY_ID:SECRET_ACCESS_KEY.</translation>
    </message>
    <message>
        <source>The AWS response to %1 does not identify the created resource, so the result is unknown and must be checked.</source>
        <translation>La risposta di AWS a %1 non identifica la risorsa creata, quindi l’esito è sconosciuto e va verificato.</translation>
    </message>
    <message>
        <source>The AWS response to %1 keeps returning more pages; try again later.</source>
        <translation>La risposta di AWS a %1 continua a restituire altre pagine; riprova più tardi.</translation>
    </message>
    <message>
        <source>The AWS response to %1 is incomplete; try again later.</source>
        <translation>La risposta di AWS a %1 è incompleta; riprova più tardi.</translation>
    </message>
    <message>
        <source>Castello tried to launch an instance without a valid client token; report this as a bug.</source>
        <translation>Castello ha tentato di avviare un’istanza senza un client token valido; segnalalo come bug.</translation>
    </message>
    <message>
        <source>The machine config is %1 bytes as user data, but AWS allows at most %2; remove large patches or inline manifests.</source>
        <translation>La machine config occupa %1 byte come user data, ma AWS ne consente al massimo %2; rimuovi le patch grandi o i manifest inline.</translation>
    </message>
    <message>
        <source>%1 returned no AWS keys; run it in a terminal to see why.</source>
        <translation>%1 non ha fornito chiavi AWS; eseguilo in un terminale per vedere perché.</translation>
    </message>
    <message>
        <source>%1 printed no AWS keys; a credential_process must print JSON with Version 1, AccessKeyId and SecretAccessKey.</source>
        <translation>%1 non ha stampato chiavi AWS; un credential_process deve stampare un JSON con Version 1, AccessKeyId e SecretAccessKey.</translation>
    </message>
    <message>
        <source>%1, the program that provides the AWS keys, was not found; install it, or specify its full path.</source>
        <translation>%1, il programma che fornisce le chiavi AWS, non è stato trovato; installalo, oppure indica il suo percorso completo.</translation>
    </message>
    <message>
        <source>%1 timed out without returning AWS keys; run it in a terminal to see what it is waiting for.</source>
        <translation>%1 è andato in timeout senza fornire chiavi AWS; eseguilo in un terminale per vedere che cosa sta aspettando.</translation>
    </message>
    <message>
        <source>AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY do not contain a valid pair of AWS keys; set both, or neither.</source>
        <translation>AWS_ACCESS_KEY_ID e AWS_SECRET_ACCESS_KEY non contengono una coppia valida di chiavi AWS; impostale entrambe, o nessuna.</translation>
    </message>
    <message>
        <source>%1 cannot be read; check the file&apos;s owner and permissions.</source>
        <translation>Impossibile leggere %1; controlla il proprietario e i permessi del file.</translation>
    </message>
    <message>
        <source>The AWS profile “%1” does not contain keys; install version 2 of the AWS CLI, which Castello uses to get them.</source>
        <translation>Il profilo AWS “%1” non contiene chiavi; installa la versione 2 della AWS CLI, che Castello usa per ottenerle.</translation>
    </message>
    <message>
        <source>The keys of the AWS profile “%1” are incomplete or invalid; enter them again with: aws configure</source>
        <translation>Le chiavi del profilo AWS “%1” sono incomplete o non valide; inseriscile di nuovo con: aws configure</translation>
    </message>
    <message>
        <source>The credential_process of the AWS profile “%1” is empty or has an unclosed quote; correct it.</source>
        <translation>Il credential_process del profilo AWS “%1” è vuoto o ha virgolette non chiuse; correggilo.</translation>
    </message>
    <message>
        <source>There is no AWS profile “%1”; create it with “aws configure”, or set the provider&apos;s credentials to an entry in the key store.</source>
        <translation>Non c’è nessun profilo AWS “%1”; crealo con “aws configure”, oppure indica come credenziali del provider una voce dell’archivio delle chiavi.</translation>
    </message>
    <message>
        <source>AWS is throttling requests from this account in %1; try again in a minute.</source>
        <translation>AWS sta limitando (throttling) le richieste di questo account in %1; riprova tra un minuto.</translation>
    </message>
    <message>
        <source>AWS reported an internal error in %1; try again later.</source>
        <translation>AWS ha segnalato un errore interno in %1; riprova più tardi.</translation>
    </message>
    <message>
        <source>AWS reported an internal error during %1; check whether the operation was carried out.</source>
        <translation>AWS ha segnalato un errore interno durante %1; verifica se l’operazione è stata eseguita.</translation>
    </message>
    <message>
        <source>AWS has no capacity for this instance type in this zone; try again later, or choose another instance type.</source>
        <translation>AWS non ha capacità per questo tipo di istanza in questa zona; riprova più tardi, oppure scegli un altro tipo di istanza.</translation>
    </message>
    <message>
        <source>This AWS account has reached a quota in %1; request an increase under Service Quotas in the AWS console, or delete resources that you do not need.</source>
        <translation>Questo account AWS ha raggiunto una quota in %1; richiedi un aumento in Service Quotas nella console di AWS, oppure elimina le risorse che non servono.</translation>
    </message>
    <message>
        <source>AWS refused %1 because the resource is still in use; remove the resources that use it, or try again in a few minutes.</source>
        <translation>AWS ha rifiutato %1 perché la risorsa è ancora in uso; rimuovi le risorse che la usano, oppure riprova tra qualche minuto.</translation>
    </message>
    <message>
        <source>AWS refused %1 because the name, address or rule already exists; plan again to see the current state.</source>
        <translation>AWS ha rifiutato %1 perché il nome, l’indirizzo o la regola esiste già; rifai il piano per vedere lo stato attuale.</translation>
    </message>
    <message>
        <source>AWS refused %1 because of the instance&apos;s current state; try again when the instance has started or stopped.</source>
        <translation>AWS ha rifiutato %1 a causa dello stato attuale dell’istanza; riprova quando l’istanza si è avviata o arrestata.</translation>
    </message>
    <message>
        <source>AWS already received a request for this instance with different settings; plan again to see the current state.</source>
        <translation>AWS ha già ricevuto una richiesta per questa istanza con impostazioni diverse; rifai il piano per vedere lo stato attuale.</translation>
    </message>
    <message>
        <source>AWS does not permit %1 on this resource; if it has deletion protection, turn that off first.</source>
        <translation>AWS non consente %1 su questa risorsa; se ha la protezione dall’eliminazione, disattivala prima.</translation>
    </message>
    <message>
        <source>These AWS keys lack permission for %1; allow it in the policy of their user or role. “castello provider policy” prints all permissions that Castello needs.</source>
        <translation>Queste chiavi AWS non hanno il permesso per %1; consentilo nella policy del loro utente o ruolo. “castello provider policy” stampa tutti i permessi che servono a Castello.</translation>
    </message>
    <message>
        <source>AWS rejected a parameter of %1; correct the value in the castle file.</source>
        <translation>AWS ha rifiutato un parametro di %1; correggi il valore nel file del castello.</translation>
    </message>
    <message>
        <source>AWS refused %1; look up the error code in the AWS API reference.</source>
        <translation>AWS ha rifiutato %1; cerca il codice di errore nella documentazione dell’API di AWS.</translation>
    </message>
    <message>
        <source>“%1” is not an AWS region under amazonaws.com; use a region such as eu-central-1.</source>
        <translation>“%1” non è una regione AWS di amazonaws.com; usa una regione come eu-central-1.</translation>
    </message>
    <message>
        <source>The response from %1 is not an AWS response; check whether a proxy intercepts the connection.</source>
        <translation>La risposta di %1 non è una risposta di AWS; controlla se un proxy intercetta la connessione.</translation>
    </message>
    <message>
        <source>The response from %1 cannot be read; check whether the operation was carried out.</source>
        <translation>La risposta di %1 è illeggibile; verifica se l’operazione è stata eseguita.</translation>
    </message>
    <message>
        <source>%1 did not respond; check the network, and try again.</source>
        <translation>%1 non ha risposto; controlla la rete e riprova.</translation>
    </message>
    <message>
        <source>the PROXY protocol is on</source>
        <translation>il protocollo PROXY è attivo</translation>
    </message>
    <message>
        <source>the PROXY protocol is off, because Traefik does not accept it</source>
        <translation>il protocollo PROXY è disattivato, perché Traefik non lo accetta</translation>
    </message>
    <message>
        <source>the load balancer no longer exists; deploy again</source>
        <translation>il load balancer non esiste più; ripeti il deploy</translation>
    </message>
    <message>
        <source>instance %1, at %2</source>
        <translation>istanza %1, all’indirizzo %2</translation>
    </message>
    <message>
        <source>the instance is stopped</source>
        <translation>l’istanza è arrestata</translation>
    </message>
    <message>
        <source>the instance %1 no longer exists; plan again</source>
        <translation>l’istanza %1 non esiste più; rifai il piano</translation>
    </message>
    <message>
        <source>AWS charges for these volumes until you delete them in the EC2 console.</source>
        <translation>AWS addebita questi volumi finché non li elimini nella console di EC2.</translation>
    </message>
    <message>
        <source>the volume %1 (%2)</source>
        <translation>il volume %1 (%2)</translation>
    </message>
    <message>
        <source>a load balancer or target group named %1 already exists and does not belong to this castle, so Castello does not change it. Delete it, or rename the castle&apos;s provider</source>
        <translation>esiste già un load balancer o un target group di nome %1 che non appartiene a questo castello, quindi Castello non lo modifica. Eliminalo, oppure rinomina il provider del castello</translation>
    </message>
    <message>
        <source>waiting for the VPC</source>
        <translation>in attesa della VPC</translation>
    </message>
    <message>
        <source>waiting for the load balancer</source>
        <translation>in attesa del load balancer</translation>
    </message>
    <message>
        <source>waiting for port %1 of the load balancer to forward to this machine</source>
        <translation>in attesa che la porta %1 del load balancer inoltri a questa macchina</translation>
    </message>
    <message>
        <source>waiting for the instance to start</source>
        <translation>in attesa che l’istanza si avvii</translation>
    </message>
    <message>
        <source>waiting for the instance&apos;s tags to be updated</source>
        <translation>in attesa dell’aggiornamento dei tag dell’istanza</translation>
    </message>
    <message>
        <source>waiting for the instance to be terminated</source>
        <translation>in attesa che l’istanza sia terminata</translation>
    </message>
    <message>
        <source>waiting for the instance to stop</source>
        <translation>in attesa che l’istanza si fermi</translation>
    </message>
    <message>
        <source>waiting for the instance type to change to %1</source>
        <translation>in attesa che il tipo di istanza diventi %1</translation>
    </message>
    <message>
        <source>AWS has no capacity for %1 in this zone, and %2 did not restart with its previous type %3 either, so it is stopped. Deploy again later, or use another instance type</source>
        <translation>AWS non ha capacità per %1 in questa zona, e %2 non è ripartita nemmeno con il tipo precedente %3, quindi è spenta. Ripeti il deploy più tardi, oppure usa un altro tipo di istanza</translation>
    </message>
    <message>
        <source>Sidero Labs has not published the AMI %1; use another Talos version or another region</source>
        <translation>Sidero Labs non ha pubblicato l’AMI %1; scegli un’altra versione di Talos o un’altra regione</translation>
    </message>
    <message>
        <source>the cluster needs %1 vCPUs, but the account&apos;s quota is %2 in %3</source>
        <translation>il cluster richiede %1 vCPU, ma la quota dell’account è %2 in %3</translation>
    </message>
    <message>
        <source>request an increase: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</source>
        <translation>richiedi un aumento: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</translation>
    </message>
    <message>
        <source>zone %1 does not offer the instance type %2</source>
        <translation>la zona %1 non offre il tipo di istanza %2</translation>
    </message>
    <message>
        <source>set other zones for the provider, or another instanceType for the group</source>
        <translation>indica altre zone per il provider, o un altro instanceType per il gruppo</translation>
    </message>
    <message>
        <source>this computer&apos;s clock differs from AWS&apos;s by %1 seconds, and certificates are dated by this clock</source>
        <translation>l’orologio di questo computer differisce di %1 secondi da quello di AWS, e le date dei certificati si basano su questo orologio</translation>
    </message>
    <message>
        <source>correct this computer&apos;s clock</source>
        <translation>regola l’orologio di questo computer</translation>
    </message>
    <message>
        <source>waiting for the rules of security group %1</source>
        <translation>in attesa delle regole del security group %1</translation>
    </message>
    <message>
        <source>waiting for the old rules of security group %1 to be removed</source>
        <translation>in attesa della rimozione delle vecchie regole del security group %1</translation>
    </message>
    <message>
        <source>the CIDR of the existing VPC differs from the castle&apos;s network and cannot be changed. Restore the previous CIDR, or destroy the cluster first</source>
        <translation>il CIDR della VPC esistente è diverso dalla rete del castello e non si può cambiare. Ripristina il CIDR precedente, oppure distruggi prima il cluster</translation>
    </message>
    <message>
        <source>%1 was not deleted because it contains %2, which does not belong to this castle. The VPC itself costs nothing. Move or delete that resource, then destroy again</source>
        <translation>%1 non è stata eliminata perché contiene %2, che non appartiene a questo castello. La VPC in sé non costa nulla. Sposta o elimina quella risorsa, poi ripeti la distruzione</translation>
    </message>
    <message numerus="yes">
        <source>waiting for AWS to release %n network interface(s)</source>
        <translation>
            <numerusform>in attesa che AWS rilasci %n interfaccia di rete</numerusform>
            <numerusform>in attesa che AWS rilasci %n interfacce di rete</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting for the internet gateway</source>
        <translation>in attesa dell’internet gateway</translation>
    </message>
    <message>
        <source>waiting for the internet gateway to be attached</source>
        <translation>in attesa che l’internet gateway sia collegato</translation>
    </message>
    <message>
        <source>waiting for the route to the internet</source>
        <translation>in attesa della route verso internet</translation>
    </message>
    <message>
        <source>waiting for the security group “%1”</source>
        <translation>in attesa del security group “%1”</translation>
    </message>
    <message>
        <source>“%1” contains an age identity, which Castello never sends to a server; specify an entry that contains a token. If you did not write this castle file, do not trust it</source>
        <translation>“%1” contiene un&apos;identità age, che Castello non invia mai a un server; indica una voce che contiene un token. Se non hai scritto tu questo file del castello, non fidarti</translation>
    </message>
    <message>
        <source>The Proxmox datacenter restricts tags, and “%1” is not allowed. As an administrator, add the tag under Datacenter, Options, User Tag Access, or set that option to “free”.</source>
        <translation>Il datacenter Proxmox limita i tag, e “%1” non è ammesso. Come amministratore, aggiungi il tag in Datacenter, Options, User Tag Access, oppure imposta quell&apos;opzione su “free”.</translation>
    </message>
    <message>
        <source>The token lacks the privilege %2 on %1. “castello provider check” prints the commands that grant the privileges that a deploy needs. If you grant it by hand, grant it to the token; grant it to the token&apos;s user only if that user is dedicated to Castello.</source>
        <translation>Al token manca il privilegio %2 su %1. “castello provider check” stampa i comandi che concedono i privilegi necessari al deploy. Se lo concedi a mano, assegnalo al token; assegnalo all&apos;utente del token solo se è un utente dedicato a Castello.</translation>
    </message>
    <message>
        <source>The token lacks a privilege for this operation; “castello provider check” shows which one is missing and how to grant it.</source>
        <translation>Al token manca un privilegio per questa operazione; “castello provider check” mostra quale e come concederlo.</translation>
    </message>
    <message>
        <source>The VM is locked (%1); wait until the lock is released, or ask an administrator to unlock the VM.</source>
        <translation>La VM è bloccata (%1); attendi che il lock venga rilasciato, oppure chiedi a un amministratore di sbloccarla.</translation>
    </message>
    <message>
        <source>Another task is using the VM or the storage; try again when it has finished.</source>
        <translation>Un altro task sta usando la VM o lo storage; riprova quando è terminato.</translation>
    </message>
    <message>
        <source>The VM&apos;s configuration was changed in the meantime; check it and try again.</source>
        <translation>Nel frattempo la configurazione della VM è stata modificata; controllala e riprova.</translation>
    </message>
    <message>
        <source>The resource that Castello tried to create already exists in Proxmox; check who owns it.</source>
        <translation>La risorsa che Castello ha tentato di creare esiste già in Proxmox; verifica a chi appartiene.</translation>
    </message>
    <message>
        <source>The template&apos;s storage does not support linked clones; set “linkedClone: false”, or move the template&apos;s disk to another storage.</source>
        <translation>Lo storage del template non supporta i linked clone; imposta “linkedClone: false”, oppure sposta il disco del template su un altro storage.</translation>
    </message>
    <message>
        <source>The VM is already running.</source>
        <translation>La VM è già in esecuzione.</translation>
    </message>
    <message>
        <source>Proxmox cannot delete the VM or volume while it is running, protected or in use.</source>
        <translation>Proxmox non può eliminare la VM o il volume finché è in esecuzione, protetto o in uso.</translation>
    </message>
    <message>
        <source>The Proxmox server has no host with that name; correct the name in the castle file.</source>
        <translation>Il server Proxmox non ha un host con quel nome; correggi il nome nel file del castello.</translation>
    </message>
    <message>
        <source>The requested resource does not exist on the Proxmox server.</source>
        <translation>La risorsa richiesta non esiste sul server Proxmox.</translation>
    </message>
    <message>
        <source>The Proxmox cluster has no quorum and accepts no changes; bring enough of its hosts back online.</source>
        <translation>Il cluster Proxmox non ha il quorum e non accetta modifiche; riporta online un numero sufficiente di host.</translation>
    </message>
    <message>
        <source>The storage is full; free some space on it and run again.</source>
        <translation>Lo storage è pieno; libera spazio e riesegui.</translation>
    </message>
    <message>
        <source>The Proxmox task was interrupted, for example by a restart of the host, so its result is unknown. Run again to continue.</source>
        <translation>Il task di Proxmox è stato interrotto, per esempio da un riavvio dell’host, quindi il suo esito è sconosciuto. Riesegui per proseguire.</translation>
    </message>
    <message>
        <source>Proxmox reported an error: %1</source>
        <translation>Proxmox ha segnalato un errore: %1</translation>
    </message>
    <message>
        <source>%1 cannot reach the Proxmox host that must handle this request; check that the host is up.</source>
        <translation>%1 non riesce a raggiungere l&apos;host Proxmox che deve gestire questa richiesta; controlla che l&apos;host sia attivo.</translation>
    </message>
    <message>
        <source>%1 forwarded the request to another host and got no response; check whether the operation was carried out.</source>
        <translation>%1 ha inoltrato la richiesta a un altro host senza ricevere risposta; verifica se l&apos;operazione è stata eseguita.</translation>
    </message>
    <message>
        <source>%1 did not respond to the login request; try again.</source>
        <translation>%1 non ha risposto alla richiesta di accesso; riprova.</translation>
    </message>
    <message>
        <source>The second factor of %1 works only in a browser; create an API token and use it instead.</source>
        <translation>Il secondo fattore di %1 funziona solo in un browser; crea un token API e usa quello.</translation>
    </message>
    <message>
        <source>%1 requires a two-factor code for %2, but Castello cannot prompt for it in an unattended operation. Use an API token, or start the operation yourself.</source>
        <translation>%1 richiede un codice a due fattori per %2, ma Castello non può chiederlo in un&apos;operazione non interattiva. Usa un token API, oppure avvia tu l&apos;operazione.</translation>
    </message>
    <message>
        <source>The Proxmox credentials are incomplete; enter a token as USER@REALM!ID=SECRET, for example castello@pve!app=…, or a user and password as USER@REALM:PASSWORD.</source>
        <translation>Le credenziali di Proxmox sono incomplete; inserisci un token come UTENTE@REALM!ID=SEGRETO, per esempio castello@pve!app=…, oppure utente e password come UTENTE@REALM:PASSWORD.</translation>
    </message>
    <message>
        <source>%1 does not respond like a Proxmox server; check the address and the port.</source>
        <translation>%1 non risponde come un server Proxmox; controlla l&apos;indirizzo e la porta.</translation>
    </message>
    <message>
        <source>The server has been unreachable for several minutes, so the result of task %1 %2 is unknown. When the server responds, run this again: Castello checks the current state first.</source>
        <translation>Il server è irraggiungibile da diversi minuti, quindi l&apos;esito del task %1 %2 è sconosciuto. Quando il server risponde, riesegui: Castello controlla prima lo stato attuale.</translation>
    </message>
    <message>
        <source>Timed out waiting for task %1 %2, which is still running. Check it on the Proxmox server.</source>
        <translation>Timeout in attesa del task %1 %2, che è ancora in corso. Controllalo sul server Proxmox.</translation>
    </message>
    <message>
        <source>%1 no longer accepts the login session of %2; start the operation again to log in.</source>
        <translation>%1 non accetta più la sessione di %2; riavvia l&apos;operazione per accedere di nuovo.</translation>
    </message>
    <message>
        <source>Deleting an image requires Datastore.Allocate. That privilege lets a token delete anything on %1, so Castello never requests it. As root on %2, run: pvesm free %3</source>
        <translation>Per eliminare un&apos;immagine serve Datastore.Allocate. Questo privilegio consente a un token di eliminare qualsiasi cosa su %1, quindi Castello non lo richiede mai. Come root su %2, esegui: pvesm free %3</translation>
    </message>
    <message>
        <source>“%1” is not the image file that %2 needs; download %3</source>
        <translation>“%1” non è il file immagine che serve a %2; scarica %3</translation>
    </message>
    <message>
        <source>downloading the image to this computer: %1 %</source>
        <translation>download dell&apos;immagine su questo computer: %1 %</translation>
    </message>
    <message>
        <source>waiting for this computer to download the same image for another host</source>
        <translation>in attesa che questo computer scarichi la stessa immagine per un altro host</translation>
    </message>
    <message>
        <source>cannot create the folder %1</source>
        <translation>impossibile creare la cartella %1</translation>
    </message>
    <message>
        <source>waiting for an image transfer task on %1</source>
        <translation>in attesa di un task di trasferimento dell&apos;immagine su %1</translation>
    </message>
    <message>
        <source>the image is still being copied to %1; deploy again when the copy has finished</source>
        <translation>la copia dell’immagine su %1 è ancora in corso; ripeti il deploy quando è finita</translation>
    </message>
    <message>
        <source>waiting for the image to be copied to %1</source>
        <translation>in attesa che l’immagine sia copiata su %1</translation>
    </message>
    <message>
        <source>checking whether the image has arrived, because a response from Proxmox was lost</source>
        <translation>verifica dell&apos;arrivo dell&apos;immagine, perché una risposta di Proxmox è andata persa</translation>
    </message>
    <message>
        <source>waiting for %1 to download the image</source>
        <translation>in attesa che %1 scarichi l&apos;immagine</translation>
    </message>
    <message>
        <source>uploading the image to %1: %2 %</source>
        <translation>caricamento dell&apos;immagine su %1: %2 %</translation>
    </message>
    <message>
        <source>an interrupted copy left an incomplete image on %1; delete %2 from that storage and deploy again</source>
        <translation>una copia interrotta ha lasciato un’immagine incompleta su %1; elimina %2 da quello storage e ripeti il deploy</translation>
    </message>
    <message>
        <source>uploading the image from this computer, because %1 cannot reach the Image Factory</source>
        <translation>caricamento dell&apos;immagine da questo computer, perché %1 non raggiunge l&apos;Image Factory</translation>
    </message>
    <message>
        <source>the image is stored on %1</source>
        <translation>l&apos;immagine è su %1</translation>
    </message>
    <message>
        <source>registering the schematic with the Image Factory</source>
        <translation>registrazione dello schematic nell&apos;Image Factory</translation>
    </message>
    <message>
        <source>waiting for the Image Factory to build the image</source>
        <translation>in attesa che l&apos;Image Factory crei l&apos;immagine</translation>
    </message>
    <message>
        <source>the download succeeded, but the image is not on %1; check the task in Proxmox</source>
        <translation>il download è riuscito, ma l&apos;immagine non è su %1; controlla il task in Proxmox</translation>
    </message>
    <message>
        <source>If another cluster uses the same storage, or the host was reinstalled, disks with this VMID may belong to another VM. Remove them by hand only if no cluster on that storage has a VM with this VMID and nobody needs their data.</source>
        <translation>Se un altro cluster usa lo stesso storage, o l&apos;host è stato reinstallato, i dischi con questo VMID possono appartenere a un&apos;altra VM. Rimuovili a mano solo se nessun cluster su quello storage ha una VM con questo VMID e i loro dati non servono a nessuno.</translation>
    </message>
    <message>
        <source>this storage allocates the full size of each disk at once; free some space, or use smaller disks</source>
        <translation>questo storage alloca subito l&apos;intera dimensione di ogni disco; libera spazio, oppure usa dischi più piccoli</translation>
    </message>
    <message>
        <source>on thin-provisioned storage, the disks work until the storage is full; free some space, or use smaller disks</source>
        <translation>su uno storage con thin provisioning i dischi funzionano finché lo storage non è pieno; libera spazio, oppure usa dischi più piccoli</translation>
    </message>
    <message>
        <source>the storage %1 does not allow the content type “%2”</source>
        <translation>lo storage %1 non accetta il tipo di contenuto “%2”</translation>
    </message>
    <message numerus="yes">
        <source>the host %1 has %n core(s), fewer than requested for %2</source>
        <translation>
            <numerusform>l’host %1 ha %n core, meno di quelli richiesti per %2</numerusform>
            <numerusform>l’host %1 ha %n core, meno di quelli richiesti per %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Proxmox does not start a VM that has more cores than its host; give it fewer cores, or place it on another host</source>
        <translation>Proxmox non avvia una VM con più core del suo host; assegnale meno core, oppure mettila su un altro host</translation>
    </message>
    <message>
        <source>the machines on %1 need %2 of memory; the host has %3, of which %4 are free</source>
        <translation>le macchine su %1 richiedono %2 di memoria; l&apos;host ne ha %3, di cui %4 liberi</translation>
    </message>
    <message>
        <source>stop other VMs on that host, give the machines less memory, or place some on another host</source>
        <translation>ferma altre VM su quell&apos;host, assegna meno memoria alle macchine, oppure mettine alcune su un altro host</translation>
    </message>
    <message>
        <source>the host %1 could not be queried: %2</source>
        <translation>non è stato possibile interrogare l’host %1: %2</translation>
    </message>
    <message>
        <source>run “pvecm status” on a host to see whether the hosts can reach each other</source>
        <translation>esegui “pvecm status” su un host per vedere se gli host si raggiungono tra loro</translation>
    </message>
    <message>
        <source>create the bridge on the host under System, Network</source>
        <translation>crea il bridge sull’host in System, Network</translation>
    </message>
    <message>
        <source>create the bridge on the host under System, Network, or use an existing one: %1</source>
        <translation>crea il bridge sull’host in System, Network, oppure usane uno esistente: %1</translation>
    </message>
    <message>
        <source>on %1, Talos is installed from the ISO, because the storage %2 does not allow importing disk images</source>
        <translation>su %1 Talos viene installato dalla ISO, perché lo storage %2 non consente di importare immagini disco</translation>
    </message>
    <message>
        <source>on %1, Talos is installed from the ISO, because Proxmox VE %2 cannot import disk images</source>
        <translation>su %1 Talos viene installato dalla ISO, perché Proxmox VE %2 non può importare immagini disco</translation>
    </message>
    <message>
        <source>Proxmox VE %1 cannot import disk images</source>
        <translation>Proxmox VE %1 non può importare immagini disco</translation>
    </message>
    <message>
        <source>as an administrator, run on a host: %1</source>
        <translation>come amministratore, esegui su un host: %1</translation>
    </message>
    <message>
        <source>%1 lacks the privilege to download images on %2, so this computer downloads them and uploads them to that host</source>
        <translation>a %1 manca il privilegio per scaricare immagini su %2, quindi questo computer le scarica e le carica su quell&apos;host</translation>
    </message>
    <message>
        <source>%1 lacks %3 on the path %4 of provider %2</source>
        <translation>a %1 manca %3 sul percorso %4 del provider %2</translation>
    </message>
    <message>
        <source>%1 has no privileges on provider %2</source>
        <translation>%1 non ha alcun privilegio sul provider %2</translation>
    </message>
    <message>
        <source>a token with privilege separation has only the privileges that are granted to both the token and its user; as an administrator, run on a host: %1</source>
        <translation>un token con separazione dei privilegi ha solo i privilegi concessi sia al token sia al suo utente; come amministratore, esegui su un host: %1</translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3 is not a template</source>
        <translation>la VM %1 (%2) su %3 non è un template</translation>
    </message>
    <message>
        <source>shut the VM down, then run “qm template %1” on that host to convert it; this cannot be undone</source>
        <translation>spegni la VM, poi esegui “qm template %1” su quell’host per convertirla; l’operazione è irreversibile</translation>
    </message>
    <message>
        <source>a clone is created on the host of its template. Create a template with the same name on %1 and refer to it by name, or place the machines on %2</source>
        <translation>un clone viene creato sull’host del suo template. Crea un template con lo stesso nome su %1 e indicalo per nome, oppure metti le macchine su %2</translation>
    </message>
    <message>
        <source>to let the token see a template, run as an administrator: %1</source>
        <translation>per rendere un template visibile al token, esegui come amministratore: %1</translation>
    </message>
    <message>
        <source>%1 has no template %2 that is visible to the token</source>
        <translation>%1 non ha un template %2 visibile al token</translation>
    </message>
    <message>
        <source>the storage %1 of the template %2 does not support linked clones (%3)</source>
        <translation>lo storage %1 del template %2 non supporta i linked clone (%3)</translation>
    </message>
    <message>
        <source>remove the linkedClone setting so that full clones are used where necessary, or move the template&apos;s disk to a storage that supports linked clones</source>
        <translation>rimuovi l’impostazione linkedClone, così dove serve si usano cloni completi, oppure sposta il disco del template su uno storage che supporta i linked clone</translation>
    </message>
    <message>
        <source>the template must have exactly one disk, scsi0, with Talos on it; Castello creates the data disks</source>
        <translation>il template deve avere un solo disco, scsi0, con Talos; i dischi dati li crea Castello</translation>
    </message>
    <message>
        <source>the disk of the template %1 is %2, larger than the system disk requested for %3</source>
        <translation>il disco del template %1 è di %2, più grande del disco di sistema richiesto per %3</translation>
    </message>
    <message>
        <source>disks cannot shrink; set systemDisk to %1 or more</source>
        <translation>i dischi non si possono ridurre; imposta systemDisk ad almeno %1</translation>
    </message>
    <message>
        <source>the template %1 has custom cloud-init files (cicustom)</source>
        <translation>il template %1 ha file cloud-init personalizzati (cicustom)</translation>
    </message>
    <message numerus="yes">
        <source>the template %1 has %n network interface(s); only the first one gets an address</source>
        <translation>
            <numerusform>il template %1 ha %n interfaccia di rete; solo la prima riceve un indirizzo</numerusform>
            <numerusform>il template %1 ha %n interfacce di rete; solo la prima riceve un indirizzo</numerusform>
        </translation>
    </message>
    <message>
        <source>remove the other network interfaces from the template</source>
        <translation>rimuovi le altre interfacce di rete dal template</translation>
    </message>
    <message>
        <source>There is a VM %1 on %2, %3. Unless its task is still running, it is a leftover: ask an administrator to run qm unlock %1 and qm destroy %1 on that host.</source>
        <translation>Su %2 c’è una VM %1, %3. Se il suo task non è più in corso, è un residuo: chiedi a un amministratore di eseguire qm unlock %1 e qm destroy %1 su quell’host.</translation>
    </message>
    <message>
        <source>which the token cannot see</source>
        <translation>che il token non può vedere</translation>
    </message>
    <message>
        <source>waiting for a Proxmox lock held by another operation</source>
        <translation>in attesa di un lock di Proxmox tenuto da un’altra operazione</translation>
    </message>
    <message>
        <source>waiting for a Proxmox lock held by a task that %1</source>
        <comment>%1: shuts VM 420 down</comment>
        <translation>in attesa di un lock di Proxmox, tenuto da un task che %1</translation>
    </message>
    <message>
        <source>waiting to check VM %1 again</source>
        <translation>in attesa di ricontrollare la VM %1</translation>
    </message>
    <message>
        <source>%1 of the castle %2, created by Castello. The next line records which castle owns this VM: do not edit it.</source>
        <translation>%1 del castello %2, creata da Castello. La riga seguente registra a quale castello appartiene questa VM: non modificarla.</translation>
    </message>
    <message>
        <source>waiting for VM %1 to appear; the response to the create request was lost</source>
        <translation>in attesa che compaia la VM %1; la risposta alla richiesta di creazione è andata persa</translation>
    </message>
    <message>
        <source>the template %1 is missing on %2, or its name is not unique; plan again</source>
        <translation>il template %1 manca su %2, oppure il suo nome non è univoco; rifai il piano</translation>
    </message>
    <message>
        <source>VM %1 on %2 is no longer a template; plan again</source>
        <translation>la VM %1 su %2 non è più un template; rifai il piano</translation>
    </message>
    <message>
        <source>the template on %1 has the disks %2; it must have exactly one disk, scsi0, with Talos on it</source>
        <translation>il template su %1 ha i dischi %2; deve avere un solo disco, scsi0, con Talos</translation>
    </message>
    <message>
        <source>waiting for VM %1 to be unlocked (%2)</source>
        <translation>in attesa che la VM %1 sia sbloccata (%2)</translation>
    </message>
    <message>
        <source>the VMID %1 is used by a VM that the token cannot see; deploy again to give %2 another VMID</source>
        <translation>il VMID %1 è usato da una VM che il token non può vedere; ripeti il deploy per assegnare a %2 un altro VMID</translation>
    </message>
    <message>
        <source>checking whether VMID %1 is free</source>
        <translation>verifica della disponibilità del VMID %1</translation>
    </message>
    <message>
        <source>VM %1 was created but cannot be found; check its task in Proxmox and deploy again</source>
        <translation>la VM %1 è stata creata ma non si trova; controlla il suo task in Proxmox e ripeti il deploy</translation>
    </message>
    <message>
        <source>the machine is VM %1 on %2</source>
        <translation>la macchina è la VM %1 su %2</translation>
    </message>
    <message>
        <source>waiting for VM %1 to migrate to another host</source>
        <translation>in attesa che la VM %1 migri su un altro host</translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager has put VM %1 in the error state and will not start or stop it. Ask an administrator to find the cause (Datacenter, HA) and to run “ha-manager set vm:%1 --state disabled” on a Proxmox host; then run this again</source>
        <translation>L’HA manager di Proxmox ha messo la VM %1 in stato di errore e non la avvia né la ferma. Chiedi a un amministratore di trovare la causa (Datacenter, HA) e di eseguire “ha-manager set vm:%1 --state disabled” su un host Proxmox; poi riesegui</translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager does not act on requests for VM %1. Check under Datacenter, HA that the HA manager is active and armed, then run this again</source>
        <translation>L’HA manager di Proxmox non esegue le richieste per la VM %1. Controlla in Datacenter, HA che l’HA manager sia attivo e armato, poi riesegui</translation>
    </message>
    <message>
        <source>checking the state of VM %1, because a response from Proxmox was lost</source>
        <translation>verifica dello stato della VM %1, perché una risposta di Proxmox è andata persa</translation>
    </message>
    <message numerus="yes">
        <source>the VM has %n core(s) and %1 of memory</source>
        <translation>
            <numerusform>la VM ha %n core e %1 di memoria</numerusform>
            <numerusform>la VM ha %n core e %1 di memoria</numerusform>
        </translation>
    </message>
    <message>
        <source>the disks are already large enough</source>
        <translation>i dischi sono già abbastanza grandi</translation>
    </message>
    <message>
        <source>the VM is already running</source>
        <translation>la VM è già in esecuzione</translation>
    </message>
    <message>
        <source>the VM is running</source>
        <translation>la VM è in esecuzione</translation>
    </message>
    <message>
        <source>the VM has no ISO in its drive</source>
        <translation>la VM non ha una ISO nel lettore</translation>
    </message>
    <message>
        <source>the VM now boots only from its disk</source>
        <translation>la VM ora si avvia solo dal disco</translation>
    </message>
    <message>
        <source>waiting for the machine to shut down</source>
        <translation>in attesa che la macchina si spenga</translation>
    </message>
    <message>
        <source>the VM is off</source>
        <translation>la VM è spenta</translation>
    </message>
    <message>
        <source>the VM is destroyed</source>
        <translation>la VM è stata distrutta</translation>
    </message>
    <message>
        <source>the VM is destroyed, but disks with its VMID remain: %1. %2</source>
        <translation>la VM è stata distrutta, ma restano dischi con il suo VMID: %1. %2</translation>
    </message>
    <message>
        <source>VM %1 is still migrating to another host; run again when the migration has finished. If Proxmox shows no migration task, the migration was interrupted: ask an administrator to run qm unlock %1 on %2.</source>
        <translation>La VM %1 sta ancora migrando su un altro host; riesegui quando la migrazione è terminata. Se Proxmox non mostra un task di migrazione, la migrazione è stata interrotta: chiedi a un amministratore di eseguire qm unlock %1 su %2.</translation>
    </message>
    <message>
        <source>%1 does not respond to the other hosts of its Proxmox cluster, so Castello cannot manage VM %2 on it. The VM may still be running. Check that the host is up and can reach the other hosts, then run again.</source>
        <translation>%1 non risponde agli altri host del suo cluster Proxmox, quindi Castello non può gestire la VM %2 su quell’host. La VM potrebbe essere ancora in esecuzione. Controlla che l’host sia acceso e raggiunga gli altri host, poi riesegui.</translation>
    </message>
    <message>
        <source>VM %1 is migrating to another host</source>
        <translation>la VM %1 sta migrando su un altro host</translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; make its parent folder writable</source>
        <translation>impossibile creare la cartella %1; rendi scrivibile la cartella superiore</translation>
    </message>
    <message>
        <source>cannot write to %1; free up disk space or make the folder writable, and run again</source>
        <translation>impossibile scrivere in %1; libera spazio sul disco o rendi scrivibile la cartella, poi esegui di nuovo</translation>
    </message>
    <message>
        <source>there is no recipient to encrypt for; specify at least one age recipient (public key)</source>
        <translation>non c&apos;è alcun destinatario per cui cifrare; indica almeno un destinatario age (chiave pubblica)</translation>
    </message>
    <message numerus="yes">
        <source>none of the %n age identities can decrypt the file; ask one of its recipients to add you</source>
        <translation>
            <numerusform>l&apos;identità age non può decifrare il file; chiedi a uno dei destinatari di aggiungerti</numerusform>
            <numerusform>nessuna delle %n identità age può decifrare il file; chiedi a uno dei destinatari di aggiungerti</numerusform>
        </translation>
    </message>
    <message>
        <source>the passphrase is empty; enter a passphrase</source>
        <translation>la passphrase è vuota; inseriscine una</translation>
    </message>
    <message>
        <source>the passphrase does not decrypt the file; check it and try again</source>
        <translation>la passphrase non decifra il file; controllala e riprova</translation>
    </message>
    <message>
        <source>post-quantum keys need OpenSSL 3.5 or later; use Castello&apos;s portable archive, which includes it</source>
        <translation>le chiavi post-quantistiche richiedono OpenSSL 3.5 o successivo; usa l&apos;archivio portabile di Castello, che lo include</translation>
    </message>
    <message>
        <source>this is not a complete private key in OpenSSH format; convert it with “ssh-keygen -p -f FILE”</source>
        <translation>questa non è una chiave privata completa in formato OpenSSH; convertila con “ssh-keygen -p -f FILE”</translation>
    </message>
    <message>
        <source>age does not accept this SSH key; use a complete key of type ssh-ed25519, or ssh-rsa with 2048 bits or more</source>
        <translation>age non accetta questa chiave SSH; usa una chiave completa di tipo ssh-ed25519, o ssh-rsa con almeno 2048 bit</translation>
    </message>
    <message>
        <source>the SSH key has a passphrase; use a key without one, or create an age identity with “castello identity new”</source>
        <translation>la chiave SSH ha una passphrase; usa una chiave senza passphrase, oppure crea un&apos;identità age con “castello identity new”</translation>
    </message>
    <message>
        <source>the file %1 could not be written completely and was left unchanged; free up disk space</source>
        <translation>impossibile scrivere per intero il file %1, che è rimasto invariato; libera spazio sul disco</translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; check the permissions of its parent folder</source>
        <translation>impossibile creare la cartella %1; controlla i permessi della cartella superiore</translation>
    </message>
    <message>
        <source>Castello cannot change secrets that come from environment variables; set %1 before you start Castello</source>
        <translation>Castello non può modificare i segreti che provengono da variabili d&apos;ambiente; imposta %1 prima di avviare Castello</translation>
    </message>
    <message>
        <source>the system keychain cannot be used; log in to a desktop with a running keychain (gnome-keyring, KWallet). To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation>impossibile usare il portachiavi di sistema; accedi a un desktop con un portachiavi attivo (gnome-keyring, KWallet). Per usare invece un file con passphrase, sceglilo nelle Impostazioni della finestra o passa --keys file:PERCORSO</translation>
    </message>
    <message>
        <source>the system keychain denied access; unlock it and allow Castello to use it</source>
        <translation>il portachiavi di sistema ha negato l&apos;accesso; sbloccalo e consenti a Castello di usarlo</translation>
    </message>
    <message numerus="yes">
        <source>the system keychain did not respond within %n minute(s); unlock it and try again</source>
        <translation>
            <numerusform>il portachiavi di sistema non ha risposto entro %n minuto; sbloccalo e riprova</numerusform>
            <numerusform>il portachiavi di sistema non ha risposto entro %n minuti; sbloccalo e riprova</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a Castello key store; move the file elsewhere, so that a new one can be created</source>
        <translation>%1 non è un archivio delle chiavi di Castello; sposta il file altrove, così potrà esserne creato uno nuovo</translation>
    </message>
    <message>
        <source>the value is not 32 bytes encoded in base64</source>
        <translation>il valore non è la codifica base64 di 32 byte</translation>
    </message>
    <message>
        <source>there is no Talos secrets bundle at %1; run a deploy to create one, or restore it from Git</source>
        <translation>nessun bundle dei segreti Talos in %1; esegui un deploy per crearne uno, oppure ripristinalo da Git</translation>
    </message>
    <message>
        <source>you are not one of the operators that the secrets would be encrypted for; add your age recipient to secrets.operators in the castle file</source>
        <translation>non sei tra gli operatori per cui verrebbero cifrati i segreti; aggiungi il tuo destinatario age a secrets.operators nel file del castello</translation>
    </message>
    <message>
        <source>none of your age identities can decrypt the file; provide the identity of one of its recipients: %1</source>
        <translation>nessuna delle tue identità age può decifrare il file; fornisci l&apos;identità di uno dei suoi destinatari: %1</translation>
    </message>
    <message>
        <source>the file was changed after it was encrypted: its MAC does not match; restore it from Git, or edit it with sops</source>
        <translation>il file è stato modificato dopo essere stato cifrato: il MAC non corrisponde; ripristinalo da Git, o modificalo con sops</translation>
    </message>
    <message>
        <source>“%1” cannot be written as a line of an environment file; give it a single value</source>
        <translation>“%1” non può essere scritto come riga di un file di variabili d&apos;ambiente; assegnagli un solo valore</translation>
    </message>
    <message>
        <source>an integer has more than 64 bits; write it as a quoted string</source>
        <translation>un numero intero ha più di 64 bit; scrivilo come stringa tra virgolette</translation>
    </message>
    <message>
        <source>a number is infinite or NaN; write it as a quoted string</source>
        <translation>un numero è infinito o NaN; scrivilo come stringa tra virgolette</translation>
    </message>
    <message>
        <source>the value was not encrypted by SOPS</source>
        <translation>il valore non è stato cifrato da SOPS</translation>
    </message>
    <message>
        <source>the file is not a talosconfig, or its current context lacks ca, crt or key</source>
        <translation>il file non è un talosconfig, oppure al suo contesto corrente manca ca, crt o key</translation>
    </message>
    <message>
        <source>only the role os:admin may read a machine&apos;s config; use a talosconfig that has this role</source>
        <translation>solo il ruolo os:admin può leggere la configurazione di una macchina; usa un talosconfig con questo ruolo</translation>
    </message>
    <message>
        <source>the machine has no address</source>
        <translation>la macchina non ha un indirizzo</translation>
    </message>
    <message>
        <source>does not respond, so its settings were not imported: %1</source>
        <translation>non risponde, quindi le sue impostazioni non sono state importate: %1</translation>
    </message>
    <message>
        <source>%1 sent an incomplete etcd snapshot; try again.</source>
        <translation>%1 ha inviato uno snapshot di etcd incompleto; riprova.</translation>
    </message>
    <message>
        <source>%1 sent a response that Castello cannot read; check that Talos is running at that address.</source>
        <translation>%1 ha inviato una risposta che Castello non riesce a leggere; controlla che a quell’indirizzo sia in esecuzione Talos.</translation>
    </message>
    <message>
        <source>%1 is not responding; try again.</source>
        <translation>%1 non risponde; riprova.</translation>
    </message>
    <message>
        <source>%1 closed the connection before it confirmed the request; check the machine before you repeat the request.</source>
        <translation>%1 ha chiuso la connessione prima di confermare la richiesta; controlla la macchina prima di ripeterla.</translation>
    </message>
    <message>
        <source>%1 rejected the request as invalid; correct the reported problem.</source>
        <translation>%1 ha rifiutato la richiesta perché non valida; correggi il problema segnalato.</translation>
    </message>
    <message>
        <source>%1 does not have the requested resource.</source>
        <translation>%1 non ha la risorsa richiesta.</translation>
    </message>
    <message>
        <source>This operation was already performed on %1.</source>
        <translation>Questa operazione è già stata eseguita su %1.</translation>
    </message>
    <message>
        <source>%1 denied the request; the client certificate needs the role os:admin, and maintenance mode allows only read requests and applying a config.</source>
        <translation>%1 ha negato la richiesta; il certificato client richiede il ruolo os:admin, e la modalità di manutenzione consente solo le richieste di lettura e l’applicazione di una configurazione.</translation>
    </message>
    <message>
        <source>%1 is not ready to respond; try again.</source>
        <translation>%1 non è pronto a rispondere; riprova.</translation>
    </message>
    <message>
        <source>The Talos version on %1 does not support this API call.</source>
        <translation>La versione di Talos su %1 non supporta questa chiamata API.</translation>
    </message>
    <message>
        <source>%1 returned an error.</source>
        <translation>%1 ha restituito un errore.</translation>
    </message>
    <message>
        <source>Talos sent an empty response; try again.</source>
        <translation>Talos ha inviato una risposta vuota; riprova.</translation>
    </message>
    <message>
        <source>Castello cannot read the Talos resource “%1”; the Talos version may be too new.</source>
        <translation>Castello non riesce a leggere la risorsa Talos “%1”; la versione di Talos potrebbe essere troppo recente.</translation>
    </message>
    <message>
        <source>The IP addresses of the machines, and how they reach other networks.</source>
        <translation>Gli indirizzi IP delle macchine e il modo in cui raggiungono le altre reti.</translation>
    </message>
    <message>
        <source>MetalLB: assigns IP addresses from your network to Services.</source>
        <translation>MetalLB: assegna ai Service indirizzi IP della tua rete.</translation>
    </message>
    <message>
        <source>A Git repository, for the castle&apos;s own files or for the manifests that Flux applies.</source>
        <translation>Un repository Git, per i file del castello o per i manifest che Flux applica.</translation>
    </message>
    <message>
        <source>Backs up the volumes to a NAS or a bucket, so that a redeployed cluster gets its data back.</source>
        <translation>Esegue il backup dei volumi su un NAS o in un bucket, così dopo un nuovo deploy il cluster recupera i suoi dati.</translation>
    </message>
    <message>
        <source>%1: %2 in total; %3 used outside this castle, %4 by this castle, %5 planned.</source>
        <translation>%1: %2 in totale; %3 usati al di fuori di questo castello, %4 da questo castello, %5 pianificati.</translation>
    </message>
    <message numerus="yes">
        <source>can lose %n zone(s)</source>
        <translation>
            <numerusform>tollera %n zona guasta</numerusform>
            <numerusform>tollera %n zone guaste</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>can lose %n host(s)</source>
        <translation>
            <numerusform>tollera %n host guasto</numerusform>
            <numerusform>tollera %n host guasti</numerusform>
        </translation>
    </message>
    <message>
        <source>the layout file %1 cannot be read; items are arranged automatically</source>
        <translation>impossibile leggere il file di layout %1; gli elementi vengono disposti automaticamente</translation>
    </message>
    <message>
        <source>the layout file %1 is damaged or from another version; items are arranged automatically, and saving replaces the file</source>
        <translation>il file di layout %1 è danneggiato o di un&apos;altra versione; gli elementi vengono disposti automaticamente e il salvataggio sostituisce il file</translation>
    </message>
    <message>
        <source>the layout file %1 cannot be written; the castle file was saved</source>
        <translation>impossibile scrivere il file di layout %1; il file del castello è stato salvato</translation>
    </message>
    <message>
        <source>no command given; “castello help” lists the commands</source>
        <translation>nessun comando indicato; “castello help” elenca i comandi</translation>
    </message>
    <message>
        <source>“%1” is a castle file, but no display is available to open it in a window; add a command, for example “castello validate %1”</source>
        <translation>“%1” è un file di castello, ma non c&apos;è un display su cui aprire la finestra; aggiungi un comando, per esempio “castello validate %1”</translation>
    </message>
    <message>
        <source>“%1” is not a castle file; the name of a castle file ends in .castle.yaml</source>
        <translation>“%1” non è un file di castello; il nome di un file di castello termina con .castle.yaml</translation>
    </message>
    <message>
        <source>“%1” is not a command; “castello help” lists the commands</source>
        <translation>“%1” non è un comando; “castello help” elenca i comandi</translation>
    </message>
    <message>
        <source>“%1” needs a subcommand:
%2</source>
        <translation>“%1” richiede un sottocomando:
%2</translation>
    </message>
    <message>
        <source>--%1 is not an option of this command</source>
        <translation>--%1 non è un&apos;opzione di questo comando</translation>
    </message>
    <message>
        <source>The command succeeded.</source>
        <translation>Il comando è riuscito.</translation>
    </message>
    <message>
        <source>The command failed. The reason is printed to standard error.</source>
        <translation>Il comando non è riuscito. Il motivo è stampato sullo standard error.</translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation>Uso: %1</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>Esempi</translation>
    </message>
    <message>
        <source>Options</source>
        <translation>Opzioni</translation>
    </message>
    <message>
        <source>Exit codes</source>
        <translation>Codici di uscita</translation>
    </message>
    <message>
        <source>Castello %1 designs and deploys Talos Kubernetes clusters on Proxmox VE and AWS. A castle is the YAML file that describes one cluster.</source>
        <translation>Castello %1 progetta e distribuisce cluster Kubernetes Talos su Proxmox VE e AWS. Un castello è il file YAML che descrive un cluster.</translation>
    </message>
    <message>
        <source>Run “castello [FILE]” to open the window, or “castello COMMAND” to work in the terminal.</source>
        <translation>Esegui “castello [FILE]” per aprire la finestra, oppure “castello COMMAND” per lavorare nel terminale.</translation>
    </message>
    <message>
        <source>Run “castello help COMMAND” for a command&apos;s examples, options and exit codes, and “castello help rules” for the validation rules.</source>
        <translation>Esegui “castello help COMMAND” per gli esempi, le opzioni e i codici di uscita di un comando, e “castello help rules” per le regole di validazione.</translation>
    </message>
    <message>
        <source>No PVC has a Longhorn volume.</source>
        <translation>Nessun PVC ha un volume Longhorn.</translation>
    </message>
    <message>
        <source>%1 has no lifetime; set one, for example metadata.lifetime: 12h</source>
        <translation>%1 non ha una durata; impostane una, per esempio metadata.lifetime: 12h</translation>
    </message>
    <message>
        <source>the creation time of the machines of %1 is unknown; destroy the cluster without --expired</source>
        <translation>la data di creazione delle macchine di %1 è sconosciuta; distruggi il cluster senza --expired</translation>
    </message>
    <message>
        <source>%1 is not deployed: there is nothing to destroy</source>
        <translation>%1 non è distribuito: non c&apos;è nulla da distruggere</translation>
    </message>
    <message>
        <source>The new castle stores its backups in a separate folder, %1. On NFS or SMB, create that folder before you deploy.</source>
        <translation>Il nuovo castello salva i backup in una cartella separata, %1. Su NFS o SMB, crea quella cartella prima del deploy.</translation>
    </message>
    <message>
        <source>Waiting for the etcd snapshot from %1</source>
        <translation>In attesa dello snapshot di etcd da %1</translation>
    </message>
    <message>
        <source>To decrypt the snapshot manually, use an operator&apos;s age identity: age -d -i IDENTITY-FILE %1 &gt; etcd.db</source>
        <translation>Per decifrare lo snapshot a mano, usa l&apos;identità age di un operatore: age -d -i FILE-IDENTITÀ %1 &gt; etcd.db</translation>
    </message>
    <message>
        <source>Deleted an older snapshot: %1</source>
        <translation>Eliminato uno snapshot meno recente: %1</translation>
    </message>
    <message>
        <source>etcd has been recovered.</source>
        <translation>etcd è stato ripristinato.</translation>
    </message>
    <message>
        <source>Wrote the OpenTofu project for %1 to %2; start with its README.md.</source>
        <translation>Il progetto OpenTofu di %1 è stato scritto in %2; inizia dal suo README.md.</translation>
    </message>
    <message>
        <source>This project targets the simulated lab: in its folder, run “tofu init”, then “castello lab exec -- tofu plan”.</source>
        <translation>Questo progetto è per il lab simulato: nella sua cartella esegui “tofu init”, poi “castello lab exec -- tofu plan”.</translation>
    </message>
    <message>
        <source>the workloads repository is empty; deploy first, or specify the folder that the generate command writes</source>
        <translation>il repository dei workload è vuoto; esegui prima il deploy, oppure indica la cartella scritta dal comando generate</translation>
    </message>
    <message>
        <source>Flux does not need a deploy key to read %1.</source>
        <translation>Flux non ha bisogno di una deploy key per leggere %1.</translation>
    </message>
    <message>
        <source>Add this deploy key to %1 with read and write access; the cluster has the private key:</source>
        <translation>Aggiungi questa deploy key a %1 con accesso in lettura e scrittura; la chiave privata è nel cluster:</translation>
    </message>
    <message>
        <source>Add this deploy key to %1 with read-only access; the cluster has the private key:</source>
        <translation>Aggiungi questa deploy key a %1 con accesso in sola lettura; la chiave privata è nel cluster:</translation>
    </message>
    <message>
        <source>Set secrets.cluster in the castle file to this age recipient (public key). The cluster can then decrypt only the secrets that are encrypted for this recipient:</source>
        <translation>Imposta secrets.cluster nel file del castello su questo destinatario age (chiave pubblica). Il cluster potrà così decifrare solo i segreti cifrati per questo destinatario:</translation>
    </message>
    <message>
        <source>No usage data was found for “%1”</source>
        <translation>Nessun dato di utilizzo trovato per “%1”</translation>
    </message>
    <message>
        <source>only containers have logs of a previous run; the logs of a machine are lost when it restarts</source>
        <translation>solo i container hanno i log dell&apos;esecuzione precedente; i log di una macchina vanno persi al riavvio</translation>
    </message>
    <message>
        <source>specify the cluster&apos;s configuration files or their folder, or a talosconfig with --from-cluster</source>
        <translation>indica i file di configurazione del cluster o la loro cartella, oppure un talosconfig con --from-cluster</translation>
    </message>
    <message>
        <source>the import did not produce a valid castle; please report this as a bug</source>
        <translation>l&apos;importazione non ha prodotto un castello valido; segnalalo come bug</translation>
    </message>
    <message>
        <source>%1 already exists; choose another file with --out</source>
        <translation>%1 esiste già; indica un altro file con --out</translation>
    </message>
    <message>
        <source>Before you deploy, review the settings that the import assumed or left out.</source>
        <translation>Prima del deploy, controlla le impostazioni che l&apos;importazione ha ipotizzato o tralasciato.</translation>
    </message>
    <message>
        <source>%1 already contains an operator&apos;s age identity; “castello identity show” prints its recipient (public key). Replacing the identity would lock you out of your castles</source>
        <translation>%1 contiene già l&apos;identità age di un operatore; “castello identity show” ne mostra il destinatario (chiave pubblica). Sostituendola perderesti l&apos;accesso ai tuoi castelli</translation>
    </message>
    <message>
        <source>Stored the age identity in %1 as “%2”. Back up this entry in a safe place: without it, you cannot decrypt the secrets of your castles. Recipient (public key):</source>
        <translation>Identità age salvata come “%2”; archivio: %1. Conserva una copia di questa voce in un luogo sicuro: senza di essa non potrai decifrare i segreti dei tuoi castelli. Destinatario (chiave pubblica):</translation>
    </message>
    <message>
        <source>%1 does not contain an operator&apos;s age identity; create one with “castello identity new”</source>
        <translation>%1 non contiene l&apos;identità age di un operatore; creane una con “castello identity new”</translation>
    </message>
    <message>
        <source>As before, this secret may be sent only to %1.</source>
        <translation>Come prima, questo segreto può essere inviato solo a %1.</translation>
    </message>
    <message>
        <source>Castles may now send the secret “%1” to %2.</source>
        <translation>Ora i castelli possono inviare il segreto “%1” a %2.</translation>
    </message>
    <message>
        <source>%1 already exists; choose another file, or delete this one first</source>
        <translation>%1 esiste già; indica un altro file, oppure elimina prima quello esistente</translation>
    </message>
    <message>
        <source>“%1” is not a VMID; use a number</source>
        <translation>“%1” non è un VMID; usa un numero</translation>
    </message>
    <message>
        <source>The simulated lab is not running; “castello rehearse” starts it.</source>
        <translation>Il lab simulato non è in esecuzione; si avvia con “castello rehearse”.</translation>
    </message>
    <message>
        <source>The lab is running at %1 times real time; its simulated Proxmox VE is at %2</source>
        <translation>Il lab è in esecuzione a %1 volte la velocità reale; il suo Proxmox VE simulato è su %2</translation>
    </message>
    <message>
        <source>The lab is not running.</source>
        <translation>Il laboratorio non è in esecuzione.</translation>
    </message>
    <message>
        <source>The lab has stopped.</source>
        <translation>Il lab è stato arrestato.</translation>
    </message>
    <message>
        <source>Added VM %1 (%2) to the lab.</source>
        <translation>VM %1 (%2) aggiunta al lab.</translation>
    </message>
    <message>
        <source>To see the effect, run “castello health FILE --provider lab”.</source>
        <translation>Per vederne gli effetti, esegui “castello health FILE --provider lab”.</translation>
    </message>
    <message>
        <source>“%1” is not a number of seconds; use a whole number, or 0 to keep the host off</source>
        <translation>“%1” non è un numero di secondi; usa un numero intero, oppure 0 per lasciare l&apos;host spento</translation>
    </message>
    <message>
        <source>“%1” is not a valid number of replicas; use 0 or more</source>
        <translation>“%1” non è un numero di repliche valido; usa 0 o più</translation>
    </message>
    <message>
        <source>“%1” is not a valid port; use a form such as 8080, or 9000:8080 to also choose the local port</source>
        <translation>“%1” non è una porta valida; usa per esempio 8080, oppure 9000:8080 per scegliere anche la porta locale</translation>
    </message>
    <message>
        <source>Connected to %1; changes that you make in the container are lost when the pod is deleted.</source>
        <translation>Connesso a %1; le modifiche fatte nel container vanno perse quando il pod viene eliminato.</translation>
    </message>
    <message>
        <source>“%1” is not a cloud provider of this castle; use one of: %2</source>
        <translation>“%1” non è un provider cloud di questo castello; usa uno tra: %2</translation>
    </message>
    <message>
        <source>the castle has no cloud provider “%1”; add this under providers: %1: {type: aws, region: eu-central-1}</source>
        <translation>il castello non ha un provider cloud “%1”; aggiungi sotto providers: %1: {type: aws, region: eu-central-1}</translation>
    </message>
    <message>
        <source>a cluster can move only between a cloud and the castle&apos;s other providers; use --provider to specify where it runs now (“lab” for a rehearsal)</source>
        <translation>un cluster si può spostare solo tra un cloud e gli altri provider del castello; indica con --provider dove è in esecuzione ora (“lab” per una prova)</translation>
    </message>
    <message>
        <source>Point the DNS records of your applications to %1.</source>
        <translation>Fai puntare i record DNS delle tue applicazioni a %1.</translation>
    </message>
    <message>
        <source>This is the complete report. Text that looks like a secret was removed; the names and addresses of your machines and servers were not. The report is not sent anywhere.</source>
        <translation>Questo è il rapporto completo. Il testo che sembra un segreto è stato rimosso; i nomi e gli indirizzi di macchine e server no. Il rapporto non viene inviato a nessuno.</translation>
    </message>
    <message>
        <source>Save the report? Type yes:</source>
        <translation>Salvare il rapporto? Digita yes:</translation>
    </message>
    <message>
        <source>Saved the report to %1.</source>
        <translation>Rapporto salvato in %1.</translation>
    </message>
    <message>
        <source>specify either the secrets file, or a talosconfig with --from-cluster</source>
        <translation>indica il file con i segreti oppure un talosconfig con --from-cluster, non entrambi</translation>
    </message>
    <message>
        <source>The cluster&apos;s secrets are now stored, encrypted, in %1.</source>
        <translation>Ora i segreti del cluster sono salvati, cifrati, in %1.</translation>
    </message>
    <message>
        <source>%1 still contains the secrets in plaintext: store that file where nobody else can read it.</source>
        <translation>%1 contiene ancora i segreti in chiaro: conserva il file dove nessun altro può leggerlo.</translation>
    </message>
    <message>
        <source>No scheduled maintenance is due.</source>
        <translation>Nessuna manutenzione pianificata da eseguire.</translation>
    </message>
    <message>
        <source>The lab&apos;s Image Factory is simulated, and its versions are fictitious.</source>
        <translation>L’Image Factory del lab è simulata e le sue versioni sono fittizie.</translation>
    </message>
    <message>
        <source>Back up and restore</source>
        <translation>Backup e ripristino</translation>
    </message>
    <message>
        <source>Back up volumes now</source>
        <translation>Esegui subito il backup dei volumi</translation>
    </message>
    <message>
        <source>Backs up all Longhorn volumes, or the PVC given as NAMESPACE/NAME, and waits for the result. The pods keep running. The castle needs components.backups.</source>
        <translation>Esegue il backup di tutti i volumi Longhorn, o del PVC indicato come NAMESPACE/NAME, e attende il risultato. I pod restano in esecuzione. Il castello deve avere components.backups.</translation>
    </message>
    <message>
        <source>Back up all volumes</source>
        <translation>Esegui il backup di tutti i volumi</translation>
    </message>
    <message>
        <source>Back up one PVC</source>
        <translation>Esegui il backup di un PVC</translation>
    </message>
    <message>
        <source>All backups are complete.</source>
        <translation>Tutti i backup sono completi.</translation>
    </message>
    <message>
        <source>A backup failed or could not be started.</source>
        <translation>Un backup non è riuscito o non è stato avviato.</translation>
    </message>
    <message>
        <source>List the backups of each volume</source>
        <translation>Elenca i backup di ogni volume</translation>
    </message>
    <message>
        <source>Lists the backups of each PVC with their names and times. The cluster must be running.</source>
        <translation>Elenca i backup di ogni PVC con nome e ora. Il cluster deve essere in esecuzione.</translation>
    </message>
    <message>
        <source>Restore one volume from a backup</source>
        <translation>Ripristina un volume da un backup</translation>
    </message>
    <message>
        <source>Restores a backup into a new volume and restarts the PVC&apos;s pods on it. BACKUP is a backup&apos;s name or day; the default is the newest backup. The previous volume is kept until you delete it in Longhorn.</source>
        <translation>Ripristina un backup in un nuovo volume e vi riavvia i pod del PVC. BACKUP è il nome o il giorno di un backup; il valore predefinito è il più recente. Il volume precedente resta finché non lo elimini in Longhorn.</translation>
    </message>
    <message>
        <source>Save an encrypted etcd snapshot</source>
        <translation>Salva uno snapshot cifrato di etcd</translation>
    </message>
    <message>
        <source>Saves a snapshot of etcd in backups/etcd/ next to the castle file, encrypted for the age recipients in secrets.operators. It contains the Kubernetes objects, but not the data on volumes.</source>
        <translation>Salva uno snapshot di etcd in backups/etcd/ accanto al file del castello, cifrato per i destinatari age in secrets.operators. Contiene gli oggetti di Kubernetes, ma non i dati dei volumi.</translation>
    </message>
    <message>
        <source>The file was written.</source>
        <translation>Il file è stato scritto.</translation>
    </message>
    <message>
        <source>Recover etcd after it lost its quorum</source>
        <translation>Ripristina etcd dopo la perdita del quorum</translation>
    </message>
    <message>
        <source>Restores etcd after half or more of the control planes were lost for good. It uses the newest data that a machine still has, or else a snapshot. If the missing machines can be started, start them instead.</source>
        <translation>Ripristina etcd dopo la perdita definitiva di metà o più dei control plane. Usa i dati più recenti rimasti su una macchina, altrimenti uno snapshot. Se le macchine mancanti possono essere avviate, avviale invece di usare questo comando.</translation>
    </message>
    <message>
        <source>Run the scheduled maintenance that is due</source>
        <translation>Esegui la manutenzione pianificata in scadenza</translation>
    </message>
    <message>
        <source>Takes an etcd snapshot if one is due, updates the list of backed-up volumes, and renews the certificates in exported kubeconfig and talosconfig files. Castello has no daemon, so run this command from cron.</source>
        <translation>Crea uno snapshot di etcd se è previsto, aggiorna l&apos;elenco dei volumi con backup e rinnova i certificati nei file kubeconfig e talosconfig esportati. Castello non ha un demone: esegui questo comando da cron.</translation>
    </message>
    <message>
        <source>Edit, import and export a castle</source>
        <translation>Modificare, importare ed esportare un castello</translation>
    </message>
    <message>
        <source>Change one value in a castle file</source>
        <translation>Modifica un valore nel file del castello</translation>
    </message>
    <message>
        <source>Sets the key at the dotted PATH to VALUE, which is YAML. Comments and the rest of the file are kept. The cluster changes only with the next deploy.</source>
        <translation>Imposta la chiave indicata da PATH, con i punti come separatori, a VALUE, che è YAML. I commenti e il resto del file restano invariati. Il cluster cambia solo con il deploy successivo.</translation>
    </message>
    <message>
        <source>The change is invalid or would add errors to a valid castle. Nothing was written.</source>
        <translation>La modifica non è valida o aggiungerebbe errori a un castello valido. Non è stato scritto nulla.</translation>
    </message>
    <message>
        <source>Create a castle from an existing cluster</source>
        <translation>Crea un castello da un cluster esistente</translation>
    </message>
    <message>
        <source>Reads Talos machine configs, a talhelper or topf project, Terraform files or state, or the running machines. It writes a castle file and reports what was read, assumed and left out. The sources are not changed.</source>
        <translation>Legge configurazioni delle macchine Talos, un progetto talhelper o topf, file o stato di Terraform, oppure le macchine in esecuzione. Scrive un file del castello e indica che cosa è stato letto, presunto e tralasciato. Le fonti non vengono modificate.</translation>
    </message>
    <message>
        <source>Let Castello manage an existing VM</source>
        <translation>Affida a Castello una VM esistente</translation>
    </message>
    <message>
        <source>Adds the castle&apos;s ownership tags to a VM that you created yourself or that lost its tags. From then on, Castello treats the VM as MACHINE, and a destroy deletes it.</source>
        <translation>Aggiunge i tag di proprietà del castello a una VM creata da te o che ha perso i suoi tag. Da quel momento Castello tratta la VM come MACHINE, e la distruzione del cluster la elimina.</translation>
    </message>
    <message>
        <source>Adopt VM 420 as worker-1</source>
        <translation>Adotta la VM 420 come worker-1</translation>
    </message>
    <message>
        <source>Write the Talos and Flux files</source>
        <translation>Scrivi i file di Talos e Flux</translation>
    </message>
    <message>
        <source>Writes the Talos configs, the Flux manifests and the files for building a Hugo site into a folder, for use without Castello. Secrets are written encrypted. Files that you changed are kept.</source>
        <translation>Scrive in una cartella le configurazioni di Talos, i manifest di Flux e i file per compilare un sito Hugo, da usare senza Castello. I segreti sono scritti cifrati. I file che hai modificato vengono mantenuti.</translation>
    </message>
    <message>
        <source>The files were written.</source>
        <translation>I file sono stati scritti.</translation>
    </message>
    <message>
        <source>Write an OpenTofu project</source>
        <translation>Scrivi un progetto OpenTofu</translation>
    </message>
    <message>
        <source>Writes the castle as an OpenTofu project, by default into tofu/ next to the castle file. If the cluster is deployed, the project imports its VMs instead of creating new ones.</source>
        <translation>Scrive il castello come progetto OpenTofu, per impostazione predefinita in tofu/ accanto al file del castello. Se il cluster è in esecuzione, il progetto importa le sue VM invece di crearne di nuove.</translation>
    </message>
    <message>
        <source>Export the diagram as SVG, PNG or PDF</source>
        <translation>Esporta il diagramma in SVG, PNG o PDF</translation>
    </message>
    <message>
        <source>Draws the castle into the file named by --out, whose extension selects the format. It needs no display.</source>
        <translation>Disegna il castello nel file indicato con --out, la cui estensione determina il formato. Non serve un display.</translation>
    </message>
    <message>
        <source>Change or remove a cluster</source>
        <translation>Modificare o rimuovere un cluster</translation>
    </message>
    <message>
        <source>Delete the cluster and its VMs</source>
        <translation>Elimina il cluster e le sue VM</translation>
    </message>
    <message>
        <source>Deletes the castle&apos;s VMs, their disks and its cloud resources. The data on volumes is lost unless the castle has components.backups; then the volumes are backed up first. The castle file and the Git repositories are kept.</source>
        <translation>Elimina le VM del castello, i loro dischi e le sue risorse cloud. I dati dei volumi vanno persi, a meno che il castello abbia components.backups: in quel caso viene prima eseguito il backup dei volumi. Il file del castello e i repository Git vengono mantenuti.</translation>
    </message>
    <message>
        <source>Destroy the cluster</source>
        <translation>Distruggi il cluster</translation>
    </message>
    <message>
        <source>A step failed, or the plan was refused or not confirmed. After a failure, fix the cause and run the command again.</source>
        <translation>Un passo non è riuscito, oppure il piano è stato rifiutato o non confermato. Dopo un errore, correggi la causa e ripeti il comando.</translation>
    </message>
    <message>
        <source>Show available upgrades</source>
        <translation>Mostra gli aggiornamenti disponibili</translation>
    </message>
    <message>
        <source>Queries the Talos Image Factory for new releases, and lists the Talos and Kubernetes versions that the castle can use. To upgrade, change the versions in the castle and deploy.</source>
        <translation>Interroga la Talos Image Factory sulle nuove versioni ed elenca le versioni di Talos e Kubernetes che il castello può usare. Per aggiornare, cambia le versioni nel castello ed esegui il deploy.</translation>
    </message>
    <message>
        <source>Move a VM to another host</source>
        <translation>Sposta una VM su un altro host</translation>
    </message>
    <message>
        <source>Migrates the machine&apos;s VM to another host of the same provider, and writes the new host into the castle file.</source>
        <translation>Migra la VM della macchina su un altro host dello stesso provider e scrive il nuovo host nel file del castello.</translation>
    </message>
    <message>
        <source>Estimate a cloud deployment and its cost</source>
        <translation>Stima un deploy nel cloud e il suo costo</translation>
    </message>
    <message>
        <source>Shows which instances and other resources the castle would use at a cloud provider, what differs from the cluster on your own hosts, and the estimated cost. It contacts no server.</source>
        <translation>Mostra quali istanze e altre risorse userebbe il castello presso un provider cloud, le differenze rispetto al cluster sui tuoi host e il costo stimato. Non contatta alcun server.</translation>
    </message>
    <message>
        <source>Backs up the volumes, deploys the castle at the provider named by --to, and restores the volumes there. The old cluster is destroyed only after the applications respond in the new one.</source>
        <translation>Esegue il backup dei volumi, distribuisce il castello presso il provider indicato con --to e vi ripristina i volumi. Il vecchio cluster viene distrutto solo dopo che le applicazioni rispondono in quello nuovo.</translation>
    </message>
    <message>
        <source>The operation failed, was refused or was not confirmed.</source>
        <translation>L&apos;operazione non è riuscita, è stata rifiutata o non è stata confermata.</translation>
    </message>
    <message>
        <source>Flux and certificates</source>
        <translation>Flux e certificati</translation>
    </message>
    <message>
        <source>Print the cluster&apos;s Git deploy key</source>
        <translation>Stampa la deploy key Git del cluster</translation>
    </message>
    <message>
        <source>Prints the public SSH key with which Flux accesses the workloads repository, and creates the key if needed. Add it to that repository on your Git server.</source>
        <translation>Stampa la chiave SSH pubblica con cui Flux accede al repository dei workload, e la crea se necessario. Aggiungila a quel repository sul tuo server Git.</translation>
    </message>
    <message>
        <source>Makes Flux fetch the workloads repository now, and waits until all Kustomizations, or the one called NAME, are in sync with it.</source>
        <translation>Fa scaricare subito a Flux il repository dei workload e attende che tutte le Kustomization, o quella chiamata NAME, siano sincronizzate.</translation>
    </message>
    <message>
        <source>Reconcile only Longhorn</source>
        <translation>Riconcilia solo Longhorn</translation>
    </message>
    <message>
        <source>The Kustomizations are in sync.</source>
        <translation>Le Kustomization sono sincronizzate.</translation>
    </message>
    <message>
        <source>Compare the cluster with Git</source>
        <translation>Confronta il cluster con Git</translation>
    </message>
    <message>
        <source>Shows how the objects of all Kustomizations, or of the one called NAME, differ from the workloads repository. It changes nothing.</source>
        <translation>Mostra in che cosa gli oggetti di tutte le Kustomization, o di quella chiamata NAME, differiscono dal repository dei workload. Non modifica nulla.</translation>
    </message>
    <message>
        <source>Find ordering problems in a Flux repository</source>
        <translation>Trova problemi di ordine in un repository Flux</translation>
    </message>
    <message>
        <source>Finds dependency cycles, missing dependencies and unnecessary waits, and estimates when each application becomes available. It reads a castle&apos;s workloads repository, or any Flux repository in FOLDER. PATH is the folder of one cluster in the repository.</source>
        <translation>Trova cicli di dipendenze, dipendenze mancanti e attese inutili, e stima quando ogni applicazione diventa disponibile. Legge il repository dei workload di un castello, oppure qualsiasi repository Flux in FOLDER. PATH è la cartella di un cluster nel repository.</translation>
    </message>
    <message>
        <source>No errors or warnings were found.</source>
        <translation>Non sono stati trovati errori o avvisi.</translation>
    </message>
    <message>
        <source>Errors or warnings were found.</source>
        <translation>Sono stati trovati errori o avvisi.</translation>
    </message>
    <message>
        <source>Suspend Flux reconciliation</source>
        <translation>Sospendi la riconciliazione di Flux</translation>
    </message>
    <message>
        <source>Suspends all Kustomizations, or the one called NAME. Flux neither applies new commits nor reverts manual changes until you resume it.</source>
        <translation>Sospende tutte le Kustomization, o quella chiamata NAME. Flux non applica nuovi commit e non annulla le modifiche manuali finché non lo riattivi.</translation>
    </message>
    <message>
        <source>Suspend Longhorn&apos;s Kustomization</source>
        <translation>Sospendi la Kustomization di Longhorn</translation>
    </message>
    <message>
        <source>Resume Flux reconciliation</source>
        <translation>Riattiva la riconciliazione di Flux</translation>
    </message>
    <message>
        <source>Resumes all suspended Kustomizations, or the one called NAME.</source>
        <translation>Riattiva tutte le Kustomization sospese, o quella chiamata NAME.</translation>
    </message>
    <message>
        <source>Makes cert-manager retry every failed certificate order now. With CERTIFICATE, given as NAMESPACE/NAME, it orders that certificate again.</source>
        <translation>Fa ripetere subito a cert-manager ogni richiesta di certificato non riuscita. Con CERTIFICATE, indicato come NAMESPACE/NAME, richiede di nuovo quel certificato.</translation>
    </message>
    <message>
        <source>Inspect a cluster</source>
        <translation>Esaminare un cluster</translation>
    </message>
    <message>
        <source>List the machines and their state</source>
        <translation>Elenca le macchine e il loro stato</translation>
    </message>
    <message>
        <source>Lists each machine with its VM, address, versions and state, followed by the state of Flux. For monitoring, use the command health, whose exit code reports problems.</source>
        <translation>Elenca ogni macchina con VM, indirizzo, versioni e stato, e poi lo stato di Flux. Per il monitoraggio usa il comando health, il cui codice di uscita segnala i problemi.</translation>
    </message>
    <message>
        <source>Show the status</source>
        <translation>Mostra lo stato</translation>
    </message>
    <message>
        <source>Show problems with causes and remedies</source>
        <translation>Mostra i problemi con cause e rimedi</translation>
    </message>
    <message>
        <source>Checks hosts, machines, etcd, volumes, workloads, Flux and certificates. For each problem, it shows the start time, the likely cause and a remedy.</source>
        <translation>Controlla host, macchine, etcd, volumi, workload, Flux e certificati. Per ogni problema mostra l&apos;ora di inizio, la causa probabile e un rimedio.</translation>
    </message>
    <message>
        <source>The cluster is healthy.</source>
        <translation>Il cluster non ha problemi.</translation>
    </message>
    <message>
        <source>Shows the events that Castello has recorded for the cluster in the last week. With NAME, it shows only those of objects whose name contains NAME.</source>
        <translation>Mostra gli eventi che Castello ha registrato per il cluster nell&apos;ultima settimana. Con NAME mostra solo quelli degli oggetti il cui nome contiene NAME.</translation>
    </message>
    <message>
        <source>Show the log of a machine, service or pod</source>
        <translation>Mostra il log di una macchina, un servizio o un pod</translation>
    </message>
    <message>
        <source>NAME is a machine for its kernel log, MACHINE/SERVICE for a Talos service, or a workload or pod for its container&apos;s log.</source>
        <translation>NAME è una macchina per il log del kernel, MACHINE/SERVICE per un servizio di Talos, oppure un workload o un pod per il log del suo container.</translation>
    </message>
    <message>
        <source>Follow a kubelet&apos;s log</source>
        <translation>Segui il log di un kubelet</translation>
    </message>
    <message>
        <source>Show why a container crashed</source>
        <translation>Mostra perché un container si è arrestato</translation>
    </message>
    <message>
        <source>Show CPU, memory and disk usage</source>
        <translation>Mostra l&apos;uso di CPU, memoria e disco</translation>
    </message>
    <message>
        <source>Shows the current usage of machines and pods. With NAME, it shows the recorded usage of that machine or pod over the last day.</source>
        <translation>Mostra l&apos;utilizzo attuale di macchine e pod. Con NAME mostra l&apos;utilizzo registrato di quella macchina o di quel pod nell&apos;ultimo giorno.</translation>
    </message>
    <message>
        <source>Write an archive for a bug report</source>
        <translation>Scrivi un archivio per segnalare un bug</translation>
    </message>
    <message>
        <source>Collects the castle, the journal of its runs and the log, and removes secrets from them. It shows the contents and asks before it writes the archive. Nothing is sent anywhere.</source>
        <translation>Raccoglie il castello, il registro delle esecuzioni e il log, e ne rimuove i segreti. Mostra il contenuto e chiede conferma prima di scrivere l&apos;archivio. Non viene inviato nulla.</translation>
    </message>
    <message>
        <source>Keys and secrets</source>
        <translation>Chiavi e segreti</translation>
    </message>
    <message>
        <source>Store a secret in the key store</source>
        <translation>Salva un segreto nell&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>Reads a token, password or key from the terminal or from standard input, and stores it under NAME. An existing entry is replaced. Castle files refer to a secret only by its name.</source>
        <translation>Legge un token, una password o una chiave dal terminale o dallo standard input e lo salva con il nome NAME. Una voce esistente viene sostituita. I file del castello fanno riferimento a un segreto solo tramite il nome.</translation>
    </message>
    <message>
        <source>Store the keys of an S3 backup target</source>
        <translation>Salva le chiavi di una destinazione di backup S3</translation>
    </message>
    <message>
        <source>Allow a secret to be sent to another server</source>
        <translation>Consenti l&apos;invio di un segreto a un altro server</translation>
    </message>
    <message>
        <source>Castello sends stored credentials only to the first server that they were used with, so that a castle from someone else cannot redirect them. This command allows one more server.</source>
        <translation>Castello invia le credenziali salvate solo al primo server con cui sono state usate, così un castello scritto da altri non può dirottarle. Questo comando autorizza un altro server.</translation>
    </message>
    <message>
        <source>Remove a secret from the key store</source>
        <translation>Rimuovi un segreto dall&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>Deletes the entry NAME from the key store. The token or password itself stays valid until you revoke it on its server.</source>
        <translation>Elimina la voce NAME dall&apos;archivio delle chiavi. Il token o la password restano validi finché non li revochi sul loro server.</translation>
    </message>
    <message>
        <source>Create your age identity</source>
        <translation>Crea la tua identità age</translation>
    </message>
    <message>
        <source>Creates your age identity (a private key), stores it in the key store, and prints its recipient (the public key). Add the recipient to secrets.operators. Back up the identity, because the cluster&apos;s secrets cannot be decrypted without it.</source>
        <translation>Crea la tua identità age (una chiave privata), la salva nell&apos;archivio delle chiavi e ne stampa il destinatario (la chiave pubblica). Aggiungi il destinatario a secrets.operators. Fai un backup dell&apos;identità: senza di essa i segreti del cluster non si possono decifrare.</translation>
    </message>
    <message>
        <source>Print your age recipient</source>
        <translation>Stampa il tuo destinatario age</translation>
    </message>
    <message>
        <source>Prints the recipient (the public key) of your age identity. It is not a secret.</source>
        <translation>Stampa il destinatario (la chiave pubblica) della tua identità age. Non è un segreto.</translation>
    </message>
    <message>
        <source>Create the cluster&apos;s age identity</source>
        <translation>Crea l&apos;identità age del cluster</translation>
    </message>
    <message>
        <source>Creates the age identity with which Flux decrypts SOPS files in the workloads repository, and prints its recipient for secrets.cluster. This identity cannot decrypt the Talos secrets.</source>
        <translation>Crea l&apos;identità age con cui Flux decifra i file SOPS nel repository dei workload e ne stampa il destinatario per secrets.cluster. Questa identità non può decifrare i segreti di Talos.</translation>
    </message>
    <message>
        <source>Import the Talos secrets of a cluster</source>
        <translation>Importa i segreti Talos di un cluster</translation>
    </message>
    <message>
        <source>Stores an existing cluster&apos;s CAs and tokens, encrypted, next to the castle file. SECRETS is a secrets.yaml, a control plane&apos;s config or a Terraform state, optionally encrypted with SOPS; - reads standard input.</source>
        <translation>Salva cifrati, accanto al file del castello, le CA e i token di un cluster esistente. SECRETS è un secrets.yaml, la configurazione di un control plane o uno stato di Terraform, anche cifrato con SOPS; - legge lo standard input.</translation>
    </message>
    <message>
        <source>Print the Talos secrets in plaintext</source>
        <translation>Stampa i segreti Talos in chiaro</translation>
    </message>
    <message>
        <source>Decrypts the cluster&apos;s CAs and tokens, and prints them in the format of talosctl&apos;s secrets.yaml. Anyone who has this output controls the cluster.</source>
        <translation>Decifra le CA e i token del cluster e li stampa nel formato del secrets.yaml di talosctl. Chi possiede questo output controlla il cluster.</translation>
    </message>
    <message>
        <source>The simulated lab</source>
        <translation>Il laboratorio simulato</translation>
    </message>
    <message>
        <source>List the VMs in the lab</source>
        <translation>Elenca le VM nel laboratorio</translation>
    </message>
    <message>
        <source>Shows whether the simulated lab is running, its speed and its VMs.</source>
        <translation>Mostra se il laboratorio simulato è in esecuzione, la sua velocità e le sue VM.</translation>
    </message>
    <message>
        <source>Delete everything in the lab</source>
        <translation>Elimina tutto il contenuto del laboratorio</translation>
    </message>
    <message>
        <source>Deletes all simulated VMs and clusters, so that another castle can use their addresses. With RELEASE, the lab then simulates that release of Proxmox VE.</source>
        <translation>Elimina tutte le VM e i cluster simulati, così un altro castello può usarne gli indirizzi. Con RELEASE il laboratorio simula poi quella versione di Proxmox VE.</translation>
    </message>
    <message>
        <source>Empty the lab</source>
        <translation>Svuota il laboratorio</translation>
    </message>
    <message>
        <source>Simulate Proxmox VE 8.4</source>
        <translation>Simula Proxmox VE 8.4</translation>
    </message>
    <message>
        <source>The lab is not running, or an argument is invalid.</source>
        <translation>Il laboratorio non è in esecuzione, oppure un argomento non è valido.</translation>
    </message>
    <message>
        <source>Stop the lab</source>
        <translation>Arresta il laboratorio</translation>
    </message>
    <message>
        <source>Stops the lab&apos;s background process. All simulated VMs and clusters are lost.</source>
        <translation>Arresta il processo in background del laboratorio. Tutte le VM e i cluster simulati vanno persi.</translation>
    </message>
    <message>
        <source>Add an image to the lab&apos;s registry</source>
        <translation>Aggiungi un&apos;immagine al registry del laboratorio</translation>
    </message>
    <message>
        <source>Adds an image tag to the simulated container registry, as a site&apos;s build workflow would. Flux then updates the applications that follow this image.</source>
        <translation>Aggiunge il tag di un&apos;immagine al registry simulato, come farebbe il workflow di un sito. Flux aggiorna poi le applicazioni che seguono quell&apos;immagine.</translation>
    </message>
    <message>
        <source>Simulate a power failure of a host</source>
        <translation>Simula un&apos;interruzione di corrente di un host</translation>
    </message>
    <message>
        <source>Turns a simulated host off for SECONDS of simulated time. The default is 120, and 0 leaves the host off.</source>
        <translation>Spegne un host simulato per SECONDS secondi di tempo simulato. Il valore predefinito è 120; con 0 l&apos;host resta spento.</translation>
    </message>
    <message>
        <source>Turn a host off for ten minutes</source>
        <translation>Spegni un host per dieci minuti</translation>
    </message>
    <message>
        <source>Inject a fault into the simulated clusters</source>
        <translation>Inietta un guasto nei cluster simulati</translation>
    </message>
    <message>
        <source>Injects a fault such as full-disk, crashing-image or git-away. SUBJECT limits it to one machine, image or other object. The KIND none ends all faults, and an unknown KIND lists the valid ones.</source>
        <translation>Inietta un guasto come full-disk, crashing-image o git-away. SUBJECT lo limita a una macchina, un&apos;immagine o un altro oggetto. Il KIND none termina tutti i guasti, e un KIND sconosciuto elenca quelli validi.</translation>
    </message>
    <message>
        <source>Fill the disk of worker-1</source>
        <translation>Riempi il disco di worker-1</translation>
    </message>
    <message>
        <source>Change the lab&apos;s simulated AWS</source>
        <translation>Modifica l&apos;AWS simulato del laboratorio</translation>
    </message>
    <message>
        <source>Changes the simulated AWS until the next reset. The settings are account ID, quota VCPUS, requests PER-SECOND, sold-out TYPE and restriction NAME. The value none clears the last two.</source>
        <translation>Modifica l&apos;AWS simulato fino al prossimo reset. Le impostazioni sono account ID, quota VCPUS, requests PER-SECOND, sold-out TYPE e restriction NAME. Il valore none azzera le ultime due.</translation>
    </message>
    <message>
        <source>Add an unmanaged VM to the lab</source>
        <translation>Aggiungi al laboratorio una VM non gestita</translation>
    </message>
    <message>
        <source>Creates a simulated VM that is not managed by Castello. Use it to see that a deploy or destroy leaves other VMs alone.</source>
        <translation>Crea una VM simulata non gestita da Castello. Serve a verificare che un deploy o una distruzione non tocchino le altre VM.</translation>
    </message>
    <message>
        <source>Clone a VM in the lab</source>
        <translation>Clona una VM nel laboratorio</translation>
    </message>
    <message>
        <source>Clones a simulated VM with its tags and description, as an administrator could on Proxmox VE. Use it to see how Castello treats a clone of one of its machines.</source>
        <translation>Clona una VM simulata con i suoi tag e la sua descrizione, come potrebbe fare un amministratore su Proxmox VE. Serve a vedere come Castello tratta il clone di una sua macchina.</translation>
    </message>
    <message>
        <source>Clone VM 420 as VM 900</source>
        <translation>Clona la VM 420 come VM 900</translation>
    </message>
    <message>
        <source>Run OpenTofu against the lab</source>
        <translation>Esegui OpenTofu sul laboratorio</translation>
    </message>
    <message>
        <source>Runs OpenTofu, or another program, with a proxy and credentials that send its HTTPS requests to the simulated lab. Castello exits with the exit code of the command.</source>
        <translation>Esegue OpenTofu, o un altro programma, con un proxy e credenziali che dirigono le sue richieste HTTPS al laboratorio simulato. Castello termina con il codice di uscita del comando.</translation>
    </message>
    <message>
        <source>COMMAND exited with 0. Its other exit codes are passed on, too.</source>
        <translation>COMMAND è terminato con 0. Anche gli altri suoi codici di uscita vengono restituiti.</translation>
    </message>
    <message>
        <source>COMMAND could not be started, or it exited with 1.</source>
        <translation>COMMAND non è stato avviato, oppure è terminato con 1.</translation>
    </message>
    <message>
        <source>Operate machines and workloads</source>
        <translation>Gestire macchine e workload</translation>
    </message>
    <message>
        <source>Restart a machine or a workload</source>
        <translation>Riavvia una macchina o un workload</translation>
    </message>
    <message>
        <source>For a machine, it drains the node, restarts the VM, waits until the node is Ready and uncordons it. For a workload, it starts a rollout, as “kubectl rollout restart” does.</source>
        <translation>Per una macchina esegue il drain del nodo, riavvia la VM, attende che il nodo sia Ready e ne esegue l&apos;uncordon. Per un workload avvia un rollout, come “kubectl rollout restart”.</translation>
    </message>
    <message>
        <source>Restart a machine</source>
        <translation>Riavvia una macchina</translation>
    </message>
    <message>
        <source>Stop scheduling pods on a machine</source>
        <translation>Blocca la pianificazione di pod su una macchina</translation>
    </message>
    <message>
        <source>Marks the node as unschedulable. Its pods keep running. The node stays cordoned through deploys and restarts.</source>
        <translation>Contrassegna il nodo come non pianificabile. I suoi pod restano in esecuzione. Il nodo resta in cordon anche dopo deploy e riavvii.</translation>
    </message>
    <message>
        <source>Cordon a machine</source>
        <translation>Esegui il cordon di una macchina</translation>
    </message>
    <message>
        <source>Cordon a machine and evict its pods</source>
        <translation>Esegui il cordon di una macchina e sfratta i pod</translation>
    </message>
    <message>
        <source>Cordons the node and evicts its pods, so that they start on other nodes. Pods without a controller are not evicted.</source>
        <translation>Esegue il cordon del nodo e ne sfratta i pod, che ripartono su altri nodi. I pod senza controller non vengono sfrattati.</translation>
    </message>
    <message>
        <source>Drain a machine</source>
        <translation>Esegui il drain di una macchina</translation>
    </message>
    <message>
        <source>Schedule pods on a machine again</source>
        <translation>Riprendi a pianificare pod su una macchina</translation>
    </message>
    <message>
        <source>Marks the node as schedulable again after a cordon or drain. It also removes the out-of-service taint from a node that is Ready.</source>
        <translation>Rende il nodo di nuovo pianificabile dopo un cordon o un drain. Rimuove anche il taint out-of-service da un nodo Ready.</translation>
    </message>
    <message>
        <source>Uncordon a machine</source>
        <translation>Esegui l&apos;uncordon di una macchina</translation>
    </message>
    <message>
        <source>Mark a failed node out of service</source>
        <translation>Segna fuori servizio un nodo guasto</translation>
    </message>
    <message>
        <source>Sets the out-of-service taint on a failed node, so that its pods and volumes move to other nodes. It is refused unless the VM is known to be stopped, because two writers would corrupt a volume.</source>
        <translation>Imposta il taint out-of-service su un nodo guasto, così i suoi pod e volumi passano ad altri nodi. Viene rifiutato se non è certo che la VM sia ferma, perché due scritture concorrenti danneggerebbero un volume.</translation>
    </message>
    <message>
        <source>Set the replicas of a workload</source>
        <translation>Imposta le repliche di un workload</translation>
    </message>
    <message>
        <source>Scales a Deployment or StatefulSet in the cluster. Flux reverts this when it next applies the workload; for a lasting change, edit the castle or the Git repository.</source>
        <translation>Scala un Deployment o uno StatefulSet nel cluster. Flux annulla la modifica quando riapplica il workload; per una modifica permanente cambia il castello o il repository Git.</translation>
    </message>
    <message>
        <source>Run a shell or a command in a pod</source>
        <translation>Esegui una shell o un comando in un pod</translation>
    </message>
    <message>
        <source>Runs sh, or COMMAND, in the first container of a pod or workload. For another container, write NAMESPACE/POD/CONTAINER. Castello exits with the exit code of the command.</source>
        <translation>Esegue sh, o COMMAND, nel primo container di un pod o di un workload. Per un altro container scrivi NAMESPACE/POD/CONTAINER. Castello termina con il codice di uscita del comando.</translation>
    </message>
    <message>
        <source>Forward a local port to a pod</source>
        <translation>Inoltra una porta locale a un pod</translation>
    </message>
    <message>
        <source>Forwards a port of 127.0.0.1 to a pod or workload until you press Ctrl+C. Without PORT, it uses the pod&apos;s first port. Every user of this computer can connect to the forwarded port.</source>
        <translation>Inoltra una porta di 127.0.0.1 a un pod o a un workload finché non premi Ctrl+C. Senza PORT usa la prima porta del pod. Ogni utente di questo computer può connettersi alla porta inoltrata.</translation>
    </message>
    <message>
        <source>Reach the Longhorn UI</source>
        <translation>Raggiungi l&apos;interfaccia di Longhorn</translation>
    </message>
    <message>
        <source>Forward local port 8000 to port 8080</source>
        <translation>Inoltra la porta locale 8000 alla porta 8080</translation>
    </message>
    <message>
        <source>Print the administrator&apos;s kubeconfig</source>
        <translation>Stampa il kubeconfig dell&apos;amministratore</translation>
    </message>
    <message>
        <source>Prints a kubeconfig for kubectl, or writes it to a file that only you can read. It gives full access to the cluster, so treat it as a secret.</source>
        <translation>Stampa un kubeconfig per kubectl, oppure lo scrive in un file che solo tu puoi leggere. Dà accesso completo al cluster: trattalo come un segreto.</translation>
    </message>
    <message>
        <source>Print a talosconfig for talosctl</source>
        <translation>Stampa un talosconfig per talosctl</translation>
    </message>
    <message>
        <source>Prints a client configuration for the Talos API, or writes it to a file that only you can read. It contains a private key, so treat it as a secret.</source>
        <translation>Stampa una configurazione client per l&apos;API di Talos, oppure la scrive in un file che solo tu puoi leggere. Contiene una chiave privata: trattala come un segreto.</translation>
    </message>
    <message>
        <source>Print the commands that create an API token</source>
        <translation>Stampa i comandi che creano un token API</translation>
    </message>
    <message>
        <source>Prints the commands that create a pool, a user, roles and an API token with only the privileges that this castle needs. Run them as root on a Proxmox VE host. TOKEN is the ID for the token.</source>
        <translation>Stampa i comandi che creano un pool, un utente, i ruoli e un token API con i soli privilegi necessari a questo castello. Eseguili come root su un host Proxmox VE. TOKEN è l&apos;ID da dare al token.</translation>
    </message>
    <message>
        <source>Print the IAM policy for AWS</source>
        <translation>Stampa la policy IAM per AWS</translation>
    </message>
    <message>
        <source>Prints the IAM policy that Castello needs on AWS, as JSON. Attach it to the user or role whose credentials Castello uses.</source>
        <translation>Stampa in JSON la policy IAM che serve a Castello su AWS. Associala all&apos;utente o al ruolo di cui Castello usa le credenziali.</translation>
    </message>
    <message>
        <source>On Proxmox VE, it checks the server&apos;s certificate, the token, its privileges and the storages. On AWS, it checks the identity and the quota, and makes dry runs. It creates nothing.</source>
        <translation>Su Proxmox VE controlla il certificato del server, il token, i suoi privilegi e gli storage. Su AWS controlla l&apos;identità e la quota ed esegue dei dry run. Non crea nulla.</translation>
    </message>
    <message>
        <source>Check the AWS provider named cloud</source>
        <translation>Controlla il provider AWS chiamato cloud</translation>
    </message>
    <message>
        <source>List the Talos images on Proxmox VE</source>
        <translation>Elenca le immagini Talos su Proxmox VE</translation>
    </message>
    <message>
        <source>Lists the Talos images on the castle&apos;s storages, and shows which of them the castle uses. A destroy keeps the images for the next deploy.</source>
        <translation>Elenca le immagini Talos sugli storage del castello e indica quali sono usate dal castello. La distruzione del cluster le conserva per il deploy successivo.</translation>
    </message>
    <message>
        <source>Upload a Talos image from a file</source>
        <translation>Carica un&apos;immagine Talos da un file</translation>
    </message>
    <message>
        <source>Uploads the Talos image from the file IMAGE, for sites without internet access. Without IMAGE, it prints which image to download.</source>
        <translation>Carica l&apos;immagine Talos dal file IMAGE, per le reti senza accesso a internet. Senza IMAGE indica quale immagine scaricare.</translation>
    </message>
    <message>
        <source>Delete unused Talos images</source>
        <translation>Elimina le immagini Talos inutilizzate</translation>
    </message>
    <message>
        <source>Deletes the Talos images on the castle&apos;s storages that this castle does not use. The token needs the privilege Datastore.Allocate; without it, Castello prints the command for root.</source>
        <translation>Elimina dagli storage del castello le immagini Talos che questo castello non usa. Il token deve avere il privilegio Datastore.Allocate; altrimenti Castello stampa il comando per root.</translation>
    </message>
    <message>
        <source>Start here</source>
        <translation>Per iniziare</translation>
    </message>
    <message>
        <source>Try a deploy in the simulated lab</source>
        <translation>Prova un deploy nel laboratorio simulato</translation>
    </message>
    <message>
        <source>Deploys a castle in the lab, which simulates Proxmox VE, Talos and Kubernetes on this computer. It needs no hardware, credentials or network. Without FILE, it deploys the built-in sample. The lab keeps running until you run “castello lab stop”.</source>
        <translation>Esegue il deploy di un castello nel laboratorio, che simula Proxmox VE, Talos e Kubernetes su questo computer. Non servono hardware, credenziali o rete. Senza FILE usa l&apos;esempio incluso. Il laboratorio resta in esecuzione finché non esegui “castello lab stop”.</translation>
    </message>
    <message>
        <source>The simulated cluster is ready.</source>
        <translation>Il cluster simulato è pronto.</translation>
    </message>
    <message>
        <source>The castle has errors, or a step failed.</source>
        <translation>Il castello contiene errori, oppure un passo non è riuscito.</translation>
    </message>
    <message>
        <source>Create a castle file</source>
        <translation>Crea un file del castello</translation>
    </message>
    <message>
        <source>Writes a copy of the built-in sample, or of the castle named by --from, and gives it a new castle ID. The ID marks the VMs that belong to this castle, so always use this command instead of copying a castle file.</source>
        <translation>Scrive una copia dell&apos;esempio incluso, o del castello indicato con --from, e le assegna un nuovo ID del castello. L&apos;ID contrassegna le VM che appartengono al castello: usa sempre questo comando invece di copiare il file.</translation>
    </message>
    <message>
        <source>Copy a castle for a second cluster</source>
        <translation>Copia un castello per un secondo cluster</translation>
    </message>
    <message>
        <source>FILE already exists, or a file cannot be read or written.</source>
        <translation>FILE esiste già, oppure un file non può essere letto o scritto.</translation>
    </message>
    <message>
        <source>Check a castle file for errors</source>
        <translation>Cerca gli errori in un file del castello</translation>
    </message>
    <message>
        <source>Checks the file&apos;s syntax and rules, and reports each problem with its line and a remedy. It contacts no server. “castello help rules” lists the rules.</source>
        <translation>Verifica la sintassi e le regole del file, e segnala ogni problema con la riga e un rimedio. Non contatta alcun server. “castello help rules” elenca le regole.</translation>
    </message>
    <message>
        <source>The file has no errors. It may have warnings.</source>
        <translation>Il file non contiene errori. Può contenere avvisi.</translation>
    </message>
    <message>
        <source>The file has errors or cannot be read.</source>
        <translation>Il file contiene errori o non può essere letto.</translation>
    </message>
    <message>
        <source>Show what a deploy would change</source>
        <translation>Mostra che cosa cambierebbe un deploy</translation>
    </message>
    <message>
        <source>Compares the castle with the running cluster, and lists the steps of a deploy with their reboots, data loss, exposure and cost. It changes nothing. A plan saved with --out can be reviewed and deployed later.</source>
        <translation>Confronta il castello con il cluster in esecuzione ed elenca i passi di un deploy con riavvii, perdita di dati, esposizione e costi. Non modifica nulla. Un piano salvato con --out può essere rivisto ed eseguito in seguito.</translation>
    </message>
    <message>
        <source>Save the plan for a review</source>
        <translation>Salva il piano per una revisione</translation>
    </message>
    <message>
        <source>Show what a destroy would delete</source>
        <translation>Mostra che cosa eliminerebbe la distruzione</translation>
    </message>
    <message>
        <source>The cluster matches the castle.</source>
        <translation>Il cluster corrisponde al castello.</translation>
    </message>
    <message>
        <source>The plan has changes.</source>
        <translation>Il piano contiene modifiche.</translation>
    </message>
    <message>
        <source>Create or update the cluster</source>
        <translation>Crea o aggiorna il cluster</translation>
    </message>
    <message>
        <source>Shows the plan, asks for confirmation, and changes the cluster until it matches the castle. You can interrupt a deploy at any time; the next one continues from the cluster&apos;s actual state.</source>
        <translation>Mostra il piano, chiede conferma e modifica il cluster finché corrisponde al castello. Puoi interrompere un deploy in qualsiasi momento; il successivo riparte dallo stato effettivo del cluster.</translation>
    </message>
    <message>
        <source>Deploy to your Proxmox VE</source>
        <translation>Esegui il deploy sul tuo Proxmox VE</translation>
    </message>
    <message>
        <source>Deploy in the simulated lab without confirmation</source>
        <translation>Esegui il deploy nel laboratorio simulato senza conferma</translation>
    </message>
    <message>
        <source>Run a saved plan</source>
        <translation>Esegui un piano salvato</translation>
    </message>
    <message>
        <source>the castle uses several providers (%1), and a command applies to all of them; omit --provider</source>
        <translation>il castello usa più provider (%1) e un comando si applica a tutti; ometti --provider</translation>
    </message>
    <message>
        <source>the castle cannot be deployed on “%1” without changes; “castello port FILE --to %1” shows why</source>
        <translation>il castello non si può distribuire su “%1” senza modifiche; “castello port FILE --to %1” mostra il motivo</translation>
    </message>
    <message>
        <source>Select the target: lab for the simulated lab, the name of a cloud provider in the castle, or lab/NAME to simulate that cloud. The default is your own hosts.</source>
        <translation>Sceglie la destinazione: lab per il laboratorio simulato, il nome di un provider cloud del castello, oppure lab/NAME per simulare quel cloud. Il valore predefinito sono i tuoi host.</translation>
    </message>
    <message>
        <source>Run the simulated lab at this multiple of real time, from 1 to 1000.</source>
        <translation>Esegue il laboratorio simulato a questo multiplo del tempo reale, da 1 a 1000.</translation>
    </message>
    <message>
        <source>Select the key store: keychain (the default), environment or file:PATH.</source>
        <translation>Sceglie l&apos;archivio delle chiavi: keychain (predefinito), environment oppure file:PATH.</translation>
    </message>
    <message>
        <source>Do not ask for confirmation.</source>
        <translation>Non chiede conferma.</translation>
    </message>
    <message>
        <source>Plan a destroy instead of a deploy.</source>
        <translation>Pianifica la distruzione invece del deploy.</translation>
    </message>
    <message>
        <source>Do nothing unless the cluster&apos;s lifetime (metadata.lifetime) has passed.</source>
        <translation>Non fa nulla finché la durata del cluster (metadata.lifetime) non è trascorsa.</translation>
    </message>
    <message>
        <source>Skip the final backup of the volumes.</source>
        <translation>Salta il backup finale dei volumi.</translation>
    </message>
    <message>
        <source>Continue although the volumes named in the plan lose their last replica.</source>
        <translation>Continua anche se i volumi indicati nel piano perdono l&apos;ultima replica.</translation>
    </message>
    <message>
        <source>Confirm that the machine&apos;s unreachable host is powered off.</source>
        <translation>Conferma che l&apos;host irraggiungibile della macchina è spento.</translation>
    </message>
    <message>
        <source>Add the privileges that the OpenTofu provider needs.</source>
        <translation>Aggiunge i privilegi necessari al provider di OpenTofu.</translation>
    </message>
    <message>
        <source>Do not query existing VMs. Use this only if the castle is not deployed.</source>
        <translation>Non interroga le VM esistenti. Usala solo se il castello non è distribuito.</translation>
    </message>
    <message>
        <source>Name the destination, which is a provider in the castle.</source>
        <translation>Indica la destinazione, che è un provider del castello.</translation>
    </message>
    <message>
        <source>Write the result to this file or folder.</source>
        <translation>Scrive il risultato in questo file o in questa cartella.</translation>
    </message>
    <message>
        <source>Run only the steps of this saved plan, without asking for confirmation.</source>
        <translation>Esegue solo i passi di questo piano salvato, senza chiedere conferma.</translation>
    </message>
    <message>
        <source>Start from this file: a castle for new, or an etcd snapshot for recover.</source>
        <translation>Parte da questo file: un castello per new, oppure uno snapshot di etcd per recover.</translation>
    </message>
    <message>
        <source>Query the machines in this talosconfig. They are not changed.</source>
        <translation>Interroga le macchine di questo talosconfig, senza modificarle.</translation>
    </message>
    <message>
        <source>Set the Talos role: os:admin (the default), os:operator, os:reader or os:etcd:backup.</source>
        <translation>Imposta il ruolo di Talos: os:admin (predefinito), os:operator, os:reader oppure os:etcd:backup.</translation>
    </message>
    <message>
        <source>Set how long the certificate is valid. The default is one year.</source>
        <translation>Imposta la validità del certificato. Il valore predefinito è un anno.</translation>
    </message>
    <message>
        <source>Set the diagram&apos;s colours: light (the default) or dark.</source>
        <translation>Imposta i colori del diagramma: light (predefinito) oppure dark.</translation>
    </message>
    <message>
        <source>Leave out addresses and the names of hosts and repositories.</source>
        <translation>Omette gli indirizzi e i nomi di host e repository.</translation>
    </message>
    <message>
        <source>List all items, not only the notable ones.</source>
        <translation>Elenca tutti gli elementi, non solo quelli rilevanti.</translation>
    </message>
    <message>
        <source>Keep printing new output until you press Ctrl+C.</source>
        <translation>Continua a stampare il nuovo output finché non premi Ctrl+C.</translation>
    </message>
    <message>
        <source>Show only this many of the latest lines. The default is 100, and -1 shows all.</source>
        <translation>Mostra solo questo numero delle ultime righe. Il valore predefinito è 100; -1 le mostra tutte.</translation>
    </message>
    <message>
        <source>Show the log of the container&apos;s previous run.</source>
        <translation>Mostra il log dell&apos;esecuzione precedente del container.</translation>
    </message>
    <message>
        <source>Print JSON for scripts.</source>
        <translation>Stampa JSON per gli script.</translation>
    </message>
    <message>
        <source>Print each request to a server, and each wait, to standard error.</source>
        <translation>Stampa sullo standard error ogni richiesta a un server e ogni attesa.</translation>
    </message>
    <message>
        <source>Everything on these machines except the volumes will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation>Tutto ciò che è su queste macchine, tranne i volumi, andrà perso. Scrivi il nome del castello per procedere:</translation>
    </message>
    <message>
        <source>    likely cause: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation>    causa probabile: %1 %2</translation>
    </message>
    <message>
        <source>Done: no VM, disk or other resource of %1 is left. Images are kept for the next deploy.</source>
        <translation>Fatto: di %1 non restano VM, dischi né altre risorse. Le immagini vengono conservate per il prossimo deploy.</translation>
    </message>
    <message>
        <source>the plan cannot be written to %1 (%2); choose another path</source>
        <translation>impossibile scrivere il piano in %1 (%2); scegli un altro percorso</translation>
    </message>
    <message>
        <source>the plan %1 was created for another castle file, another version of this file, or another target (the lab or your providers); nothing was done. Create the plan again</source>
        <translation>il piano %1 è stato creato per un altro file di castello, un&apos;altra versione di questo file o un&apos;altra destinazione (il lab o i tuoi provider); non è stato fatto nulla. Crea di nuovo il piano</translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation>Nessun problema trovato.</translation>
    </message>
    <message>
        <source>%1 contains no Flux Kustomization; specify the root of a Flux repository</source>
        <translation>%1 non contiene Kustomization di Flux; indica la radice di un repository Flux</translation>
    </message>
    <message>
        <source>the repository has no folder %1; specify a path relative to the repository root, or omit the folder</source>
        <translation>il repository non ha la cartella %1; indica un percorso relativo alla radice del repository, oppure ometti la cartella</translation>
    </message>
    <message numerus="yes">
        <source>%n more (--json lists all)</source>
        <translation>
            <numerusform>%n altro (--json li elenca tutti)</numerusform>
            <numerusform>altri %n (--json li elenca tutti)</numerusform>
        </translation>
    </message>
    <message>
        <source>machine config: changed values in %1</source>
        <translation>machine config: valori modificati in %1</translation>
    </message>
    <message>
        <source>waiting for config</source>
        <translation>attende configurazione</translation>
    </message>
    <message>
        <source>  left unchanged: VM %1 (%2) on %3: %4</source>
        <translation>  non modificata: VM %1 (%2) su %3: %4</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>non raggiungibile</translation>
    </message>
    <message>
        <source>ID</source>
        <translation>ID</translation>
    </message>
    <message>
        <source>The host’s name in %1. A different name refers to a different host: machines that were created on the old host are moved.</source>
        <translation>Il nome dell&apos;host in %1. Un nome diverso indica un altro host: le macchine create sul vecchio host vengono spostate.</translation>
    </message>
    <message>
        <source>Machines are named after the group: NAME-1, NAME-2. Renaming the group keeps the machines and their addresses, but changes their host names.</source>
        <translation>Le macchine prendono il nome del gruppo: NOME-1, NOME-2. Se rinomini il gruppo, le macchine e i loro indirizzi restano, ma cambiano i nomi host.</translation>
    </message>
    <message>
        <source>The name that groups and providers use to refer to this network.</source>
        <translation>Il nome con cui gruppi e provider indicano questa rete.</translation>
    </message>
    <message>
        <source>The name is also the application’s namespace. Renaming creates a new application, which cannot access the data of the old one.</source>
        <translation>Il nome è anche il namespace dell’applicazione. Se la rinomini viene creata una nuova applicazione, che non può accedere ai dati della precedente.</translation>
    </message>
    <message>
        <source>The name of the Helm release, and of its namespace unless you set another. Renaming installs a new release, which cannot access the data of the old one.</source>
        <translation>Il nome della release Helm, e del suo namespace se non ne imposti un altro. Se lo cambi viene installata una nuova release, che non può accedere ai dati della precedente.</translation>
    </message>
    <message>
        <source>The name that groups use to refer to this provider, as in NAME/HOST.</source>
        <translation>Il nome con cui i gruppi indicano questo provider, nella forma NOME/HOST.</translation>
    </message>
    <message>
        <source>Changes apply to all selected items.</source>
        <translation>Le modifiche si applicano a tutti gli elementi selezionati.</translation>
    </message>
    <message>
        <source>reason</source>
        <comment>reason of a change in the plan</comment>
        <translation>motivo</translation>
    </message>
    <message numerus="yes">
        <source>%n Flux Kustomization(s)</source>
        <translation>
            <numerusform>%n Kustomization di Flux</numerusform>
            <numerusform>%n Kustomization di Flux</numerusform>
        </translation>
    </message>
    <message>
        <source>The castle no longer generates this file.</source>
        <translation>Il castello non genera più questo file.</translation>
    </message>
    <message>
        <source>This fix changes the IP addresses of these machines: %1.</source>
        <translation>Questa correzione cambia gli indirizzi IP di queste macchine: %1.</translation>
    </message>
    <message>
        <source>The Kubernetes API would no longer be at %1, the address in every existing kubeconfig.</source>
        <translation>L&apos;API di Kubernetes non sarebbe più su %1, l&apos;indirizzo presente in tutti i kubeconfig esistenti.</translation>
    </message>
    <message>
        <source>The cluster does not change until you deploy.</source>
        <translation>Il cluster non cambia finché non esegui il deploy.</translation>
    </message>
    <message numerus="yes">
        <source>Change the address of %n running machine(s)?</source>
        <translation>
            <numerusform>Cambiare indirizzo a %n macchina in esecuzione?</numerusform>
            <numerusform>Cambiare indirizzo a %n macchine in esecuzione?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter the keys of an IAM user that has Castello&apos;s policy; they are saved in the key store. Or enter the name of an AWS CLI profile.</source>
        <translation>Inserisci le chiavi di un utente IAM che ha la policy di Castello; vengono salvate nell&apos;archivio delle chiavi. Oppure indica un profilo della CLI di AWS.</translation>
    </message>
    <message>
        <source>The provider has everything that a deploy needs.</source>
        <translation>Il provider ha tutto ciò che serve per un deploy.</translation>
    </message>
    <message>
        <source>Castello cannot open a web interface for this provider</source>
        <translation>Castello non può aprire un&apos;interfaccia web per questo provider</translation>
    </message>
    <message>
        <source>The simulated lab has no web interface; switch to the castle&apos;s real providers</source>
        <translation>Il lab simulato non ha un&apos;interfaccia web; passa ai provider reali del castello</translation>
    </message>
    <message>
        <source>This machine has no VM yet; deploy to create it</source>
        <translation>Questa macchina non ha ancora una VM; esegui un deploy per crearla</translation>
    </message>
    <message>
        <source>“%1” is not a VMID; Proxmox shows the VMID before the VM&apos;s name</source>
        <translation>“%1” non è un VMID; Proxmox lo mostra prima del nome della VM</translation>
    </message>
    <message>
        <source>To see what a deploy would change on this VM, run</source>
        <translation>Per vedere che cosa cambierebbe un deploy su questa VM, esegui</translation>
    </message>
    <message>
        <source>VM %1 is now machine %2</source>
        <translation>La VM %1 ora è la macchina %2</translation>
    </message>
    <message>
        <source>There are no Talos images on the castle&apos;s storages. A deploy downloads the images that it needs.</source>
        <translation>Non ci sono immagini Talos sugli storage del castello. Il deploy scarica quelle necessarie.</translation>
    </message>
    <message>
        <source>Nothing to delete: there are no Talos images that this castle does not use.</source>
        <translation>Niente da eliminare: non ci sono immagini Talos che questo castello non usi.</translation>
    </message>
    <message>
        <source>If another castle uses one of these images, it downloads the image again when needed.</source>
        <translation>Se un altro castello usa una di queste immagini, la scarica di nuovo quando serve.</translation>
    </message>
    <message>
        <source>  uploading %1 as %2</source>
        <translation>  caricamento di %1 come %2</translation>
    </message>
    <message>
        <source>“%1” is not a token ID; use the format USER@REALM!NAME, for example %2</source>
        <translation>“%1” non è un ID di token; usa il formato UTENTE@REALM!NOME, per esempio %2</translation>
    </message>
    <message>
        <source># for provider %1, run as root on one of its hosts; the token&apos;s secret is printed only once:</source>
        <translation># per il provider %1, esegui come root su uno dei suoi host; il segreto del token viene mostrato una sola volta:</translation>
    </message>
    <message>
        <source>Adds the hosts of a Proxmox server to the castle, and sets up its certificate, token, privileges and storages</source>
        <translation>Aggiunge al castello gli host di un server Proxmox e ne configura certificato, token, privilegi e storage</translation>
    </message>
    <message>
        <source>the simulated lab is not running, so its secrets no longer exist: deploy to the lab first</source>
        <translation>il lab simulato non è in esecuzione, quindi i suoi segreti non esistono più: esegui prima il deploy nel lab</translation>
    </message>
    <message>
        <source>The castle file and the Talos images are kept, so you can deploy again.</source>
        <translation>Il file del castello e le immagini Talos restano, quindi puoi rifare il deploy.</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) are completed and will not be repeated.</source>
        <translation>
            <numerusform>%n passo è stato completato e non verrà ripetuto.</numerusform>
            <numerusform>%n passi sono stati completati e non verranno ripetuti.</numerusform>
        </translation>
    </message>
    <message>
        <source>Review the new plan and start again.</source>
        <translation>Controlla il nuovo piano e ricomincia.</translation>
    </message>
    <message>
        <source>Nothing to destroy: %1 has no resources on this target.</source>
        <translation>Nulla da distruggere: %1 non ha risorse su questa destinazione.</translation>
    </message>
    <message>
        <source>Resets one item to its settings from the last deploy</source>
        <translation>Riporta un elemento alle impostazioni dell&apos;ultimo deploy</translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the selected host, or the first one, loses power for a while</source>
        <translation>Un&apos;esercitazione nel lab simulato: l&apos;host selezionato, o il primo, resta per un po&apos; senza corrente</translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the selected machine, or the first one, crashes and is restarted later</source>
        <translation>Un&apos;esercitazione nel lab simulato: la macchina selezionata, o la prima, va in crash e viene riavviata più tardi</translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the system disk of the selected machine, or the first one, is full for a while</source>
        <translation>Un&apos;esercitazione nel lab simulato: il disco di sistema della macchina selezionata, o della prima, resta pieno per un po&apos;</translation>
    </message>
    <message>
        <source>A drill in the simulated lab: every host reboots, so machines without a static address get a new one</source>
        <translation>Un&apos;esercitazione nel lab simulato: ogni host si riavvia, e le macchine senza indirizzo statico ne ricevono uno nuovo</translation>
    </message>
    <message>
        <source>A drill in the simulated lab: every control plane loses its etcd data, which is then restored from a snapshot</source>
        <translation>Un’esercitazione nel lab simulato: ogni control plane perde i dati di etcd, che poi vengono ripristinati da uno snapshot</translation>
    </message>
    <message>
        <source>Assign a castle ID</source>
        <comment>undo</comment>
        <translation>Assegna un ID al castello</translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 includes itself</source>
        <translation>%1 non può essere compilato: %2 include sé stesso</translation>
    </message>
    <message>
        <source>The zones are invalid, repeated or too many; list up to %1 zones by letter: [a, b, c] in zones, or [%2/a] in a group&apos;s hosts</source>
        <translation>Le zone sono non valide, ripetute o troppe. Elenca fino a %1 zone con la loro lettera: [a, b, c] in zones, oppure [%2/a] nella chiave hosts di un gruppo</translation>
    </message>
    <message>
        <source>Remove “#” and the rest of this URL; only a web browser needs it</source>
        <translation>Rimuovi “#” e il resto di questo URL; quella parte serve solo al browser</translation>
    </message>
    <message>
        <source>Timed out %1.</source>
        <translation>Timeout: %1.</translation>
    </message>
    <message>
        <source>Restore %1 to the backup of %2</source>
        <comment>claim, time</comment>
        <translation>Ripristina %1 dal backup del %2</translation>
    </message>
    <message>
        <source>This YAML is stored in the castle file as %1, so it must not contain secrets. Changed keys are stored without comments; to keep comments, edit the castle file in Code.</source>
        <translation>Questo YAML viene salvato nel file del castello come %1, quindi non deve contenere segreti. Le parti modificate sono salvate senza commenti; per conservarli, modifica il file del castello in Codice.</translation>
    </message>
    <message>
        <source>%1 in the lab, %2 on real hardware</source>
        <translation>%1 nel lab, %2 su hardware reale</translation>
    </message>
    <message>
        <source>Add %1 to the dependsOn of this Kustomization.</source>
        <translation>Aggiungi %1 al dependsOn di questa Kustomization.</translation>
    </message>
    <message>
        <source>The same problem also affects: %1.</source>
        <translation>Lo stesso problema riguarda anche: %1.</translation>
    </message>
    <message>
        <source>Kustomization %1 waits for %2, but does not seem to need it</source>
        <translation>La Kustomization %1 attende %2, ma non sembra averne bisogno</translation>
    </message>
    <message numerus="yes">
        <source>%n item(s) need attention, first: %1 %2 (%3).</source>
        <translation>
            <numerusform>%n elemento richiede attenzione: %1 %2 (%3).</numerusform>
            <numerusform>%n elementi richiedono attenzione, per primo: %1 %2 (%3).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Nothing needs attention; %n item(s) are not ready yet.</source>
        <translation>
            <numerusform>Nulla richiede attenzione; %n elemento non è ancora pronto.</numerusform>
            <numerusform>Nulla richiede attenzione; %n elementi non sono ancora pronti.</numerusform>
        </translation>
    </message>
    <message>
        <source>Machines that are also down: %1.</source>
        <translation>Sono ferme anche queste macchine: %1.</translation>
    </message>
    <message>
        <source>The provider reports no status for this host.</source>
        <translation>Il provider non comunica lo stato di questo host.</translation>
    </message>
    <message>
        <source>The host&apos;s machines stay up.</source>
        <translation>Le macchine dell&apos;host restano in esecuzione.</translation>
    </message>
    <message>
        <source>The host&apos;s machines stay up, but their VMs cannot be changed.</source>
        <translation>Le macchine dell&apos;host restano in esecuzione, ma le loro VM non si possono modificare.</translation>
    </message>
    <message>
        <source>The machine&apos;s memory is nearly used up.</source>
        <translation>La memoria della macchina è quasi esaurita.</translation>
    </message>
    <message>
        <source>No new pods are scheduled on this node.</source>
        <translation>Su questo nodo non vengono schedulati nuovi pod.</translation>
    </message>
    <message>
        <source>No new pod starts on %1.</source>
        <translation>Su %1 non parte alcun nuovo pod.</translation>
    </message>
    <message>
        <source>No new pods are started, and none are moved. The status of workloads, volumes and Flux is unknown.</source>
        <translation>Nessun nuovo pod viene avviato e nessuno viene spostato. Lo stato di workload, volumi e Flux è sconosciuto.</translation>
    </message>
    <message>
        <source>The volume&apos;s data cannot be read or written.</source>
        <translation>I dati del volume non si possono leggere né scrivere.</translation>
    </message>
    <message>
        <source>The application cannot write to the volume once it is full.</source>
        <translation>Quando il volume è pieno, l&apos;applicazione non può più scriverci.</translation>
    </message>
    <message>
        <source>The workload&apos;s pods do not become ready.</source>
        <translation>I pod del workload non diventano pronti.</translation>
    </message>
    <message>
        <source>The workload has pods on machines that are down: %1.</source>
        <translation>Il workload ha pod su macchine ferme: %1.</translation>
    </message>
    <message>
        <source>these machines are currently not Ready: %1. If this persists, a deploy shows what Talos reports about the cause</source>
        <translation>queste macchine al momento non sono Ready: %1. Se il problema persiste, un deploy mostra che cosa segnala Talos sulla causa</translation>
    </message>
    <message>
        <source>Copy the Talos ISO to %1</source>
        <translation>Copiare la ISO di Talos su %1</translation>
    </message>
    <message>
        <source>the data of volume %1 is only on %2, for which no VM was found</source>
        <translation>i dati del volume %1 sono solo su %2, per cui non è stata trovata alcuna VM</translation>
    </message>
    <message>
        <source>the data of volume %1 is only on %2; it is copied to another machine first</source>
        <translation>i dati del volume %1 sono solo su %2; vengono prima copiati su un’altra macchina</translation>
    </message>
    <message>
        <source>Longhorn did not report which volumes these disks hold.</source>
        <translation>Longhorn non ha indicato quali volumi si trovano su questi dischi.</translation>
    </message>
    <message>
        <source>Reachable on your network: %1.</source>
        <translation>Raggiungibili nella tua rete: %1.</translation>
    </message>
    <message>
        <source>To restrict access to these APIs, set “access” of the provider.</source>
        <translation>Per limitare l&apos;accesso a queste API, imposta “access” nel provider.</translation>
    </message>
    <message>
        <source>the ingress uses ports 80 and 443 of the load balancer; Traefik gets the visitor&apos;s address through the PROXY protocol</source>
        <translation>l’ingress usa le porte 80 e 443 del load balancer; Traefik riceve l’indirizzo del visitatore tramite il protocollo PROXY</translation>
    </message>
    <message>
        <source>add DNS A records that point to %1</source>
        <translation>aggiungi record DNS A che puntano a %1</translation>
    </message>
    <message>
        <source>the machines use the VPC&apos;s DNS and NTP servers; IPv4 only</source>
        <translation>le macchine usano i server DNS e NTP della VPC; solo IPv4</translation>
    </message>
    <message>
        <source>the cluster endpoint is the DNS name of a Network Load Balancer</source>
        <translation>l’endpoint del cluster è il nome DNS di un Network Load Balancer</translation>
    </message>
    <message>
        <source>MetalLB is left out: Services of type LoadBalancer, except the ingress, stay pending</source>
        <translation>MetalLB è omesso: i Service di tipo LoadBalancer, tranne l’ingress, restano in pending</translation>
    </message>
    <message>
        <source>each new machine installs these extensions and kernel settings and reboots once; a GPU driver needs an instance type with that GPU</source>
        <translation>ogni nuova macchina installa queste estensioni e impostazioni del kernel e si riavvia una volta; un driver per GPU richiede un tipo di istanza con quella GPU</translation>
    </message>
    <message>
        <source>the cloud deployment has the same Talos, Kubernetes, pod network, machine names, labels and taints</source>
        <translation>il deploy nel cloud ha gli stessi Talos, Kubernetes, rete dei pod, nomi delle macchine, label e taint</translation>
    </message>
    <message>
        <source>the cloud deployment is named %1, so that both clusters can run at the same time</source>
        <translation>il deploy nel cloud si chiama %1, così i due cluster possono funzionare contemporaneamente</translation>
    </message>
    <message>
        <source>the cloud deployment has separate secrets, in %1</source>
        <translation>il deploy nel cloud ha segreti separati, in %1</translation>
    </message>
    <message>
        <source>the cloud deployment uses the same manifests, including your own in apps/%1</source>
        <translation>il deploy nel cloud usa gli stessi manifest, compresi i tuoi in apps/%1</translation>
    </message>
    <message>
        <source>the patches are applied unchanged; check that they do not refer to disks, network interfaces or addresses of your own hardware</source>
        <translation>le patch vengono applicate senza modifiche; controlla che non facciano riferimento a dischi, interfacce di rete o indirizzi del tuo hardware</translation>
    </message>
    <message>
        <source>Cannot be deployed in the cloud</source>
        <translation>Impedisce il deploy</translation>
    </message>
    <message>
        <source>the network %1 is on the bridge %2, but the castle specifies %3</source>
        <translation>la rete %1 è sul bridge %2, ma il castello indica %3</translation>
    </message>
    <message>
        <source>the disks are on the storage %1, but the castle specifies %2</source>
        <translation>i dischi sono sullo storage %1, ma il castello indica %2</translation>
    </message>
    <message>
        <source>the disk %1 is on the storage %2, but the castle specifies %3</source>
        <translation>il disco %1 è sullo storage %2, ma il castello indica %3</translation>
    </message>
    <message>
        <source>The subnet %1 overlaps %2 of “%3”; use another subnet</source>
        <translation>La subnet %1 si sovrappone a %2 di “%3”; usa un&apos;altra subnet</translation>
    </message>
    <message>
        <source>The address range %1 is not inside the network %2</source>
        <translation>L&apos;intervallo di indirizzi %1 non è all&apos;interno della rete %2</translation>
    </message>
    <message numerus="yes">
        <source>The address range %1 is too small for %n machine(s)</source>
        <translation>
            <numerusform>L&apos;intervallo di indirizzi %1 è troppo piccolo per %n macchina</numerusform>
            <numerusform>L&apos;intervallo di indirizzi %1 è troppo piccolo per %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is an example, which is fine in the lab. Let’s Encrypt refuses it; use your own host name before a real deploy</source>
        <translation>%1 è un esempio, che va bene nel laboratorio. Let’s Encrypt lo rifiuta; usa il tuo nome host prima di un deploy reale</translation>
    </message>
    <message>
        <source>In the image reference, add the tag of the first version that should run.</source>
        <translation>Nel riferimento dell&apos;immagine, aggiungi il tag della prima versione da eseguire.</translation>
    </message>
    <message>
        <source>The host name %1 already routes to “%2”</source>
        <translation>Il nome host %1 è già instradato a “%2”</translation>
    </message>
    <message>
        <source>This backup target is an example, which is fine in the lab; use your own before a real deploy</source>
        <translation>Questa destinazione dei backup è un esempio, che nel lab va bene; usa la tua prima di un deploy reale</translation>
    </message>
    <message>
        <source>%1 is the gateway&apos;s address, but would also be assigned to %2</source>
        <translation>%1 è l&apos;indirizzo del gateway, ma verrebbe assegnato anche a %2</translation>
    </message>
    <message>
        <source>The load balancer&apos;s pool contains %1, which a machine or the gateway uses; choose another range</source>
        <translation>Il pool del load balancer contiene %1, usato da una macchina o dal gateway; scegli un altro intervallo</translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but %3 also uses it; an address can be used only once</source>
        <translation>L&apos;indirizzo %1 ha due usi: %2 e %3; un indirizzo si può usare una sola volta</translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but %3 also uses it; this is correct only if the server at this address runs in the cluster</source>
        <translation>L&apos;indirizzo %1 ha due usi: %2 e %3; è corretto solo se il server a questo indirizzo è in esecuzione nel cluster</translation>
    </message>
    <message>
        <source>Let’s Encrypt refuses e-mail addresses at %1, because it is not a public domain; use another address</source>
        <translation>Let’s Encrypt rifiuta gli indirizzi e-mail di %1, perché non è un dominio pubblico; usa un altro indirizzo</translation>
    </message>
    <message>
        <source>This e-mail address is an example, which is fine in the lab. Let’s Encrypt refuses it; use your own before a real deploy</source>
        <translation>Questo indirizzo e-mail è un esempio, e nel laboratorio va bene. Let’s Encrypt lo rifiuta: usa il tuo prima di un deploy reale</translation>
    </message>
    <message>
        <source>There is no control plane machine; a cluster needs at least one</source>
        <translation>Non ci sono macchine control plane; un cluster ne richiede almeno una</translation>
    </message>
    <message>
        <source>All control planes are on the host %1; if it fails, so does the cluster</source>
        <translation>Tutti i control plane sono sull&apos;host %1; se si guasta, si ferma il cluster</translation>
    </message>
    <message>
        <source>the key %1 in the Secret of application %2 keeps its value in Git, because the key store has no “%3”</source>
        <translation>la chiave %1 nel Secret dell’applicazione %2 mantiene il suo valore in Git, perché l’archivio delle chiavi non contiene “%3”</translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the key %2 in the Secret of application %3</source>
        <translation>la voce “%1” dell’archivio delle chiavi viene scritta in Git, cifrata con SOPS, come chiave %2 nel Secret dell’applicazione %3</translation>
    </message>
    <message>
        <source>the Kustomization %1 needs %2, which is suspended</source>
        <translation>la Kustomization %1 richiede %2, che è sospesa</translation>
    </message>
    <message>
        <source>waiting for the Flux controller %1 to run</source>
        <translation>in attesa che il controller Flux %1 sia in esecuzione</translation>
    </message>
    <message>
        <source>Waiting up to ten minutes for these Ingress hosts: %1</source>
        <translation>In attesa di questi host degli Ingress, per dieci minuti al massimo: %1</translation>
    </message>
    <message>
        <source>the value of %1 in %2 was changed in the meantime; deploy again</source>
        <translation>il valore di %1 in %2 è stato modificato nel frattempo; ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 still lacks %2 after installing the Talos image %3; look at its console</source>
        <translation>a %1 manca ancora %2 dopo l’installazione dell’immagine Talos %3; controlla la sua console</translation>
    </message>
    <message>
        <source>%1 lacks a planned disk of size %2; destroy the machine and deploy again</source>
        <translation>a %1 manca un disco pianificato da %2; distruggi la macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>Kubernetes received a heartbeat from %1 within the last minute; wait, and try again</source>
        <translation>Kubernetes ha ricevuto un segnale da %1 nell’ultimo minuto; attendi e riprova</translation>
    </message>
    <message>
        <source>These Ingress hosts respond at %1: %2</source>
        <translation>Questi host degli Ingress rispondono su %1: %2</translation>
    </message>
    <message>
        <source>These Ingress hosts were not checked: %1</source>
        <translation>Questi host degli Ingress non sono stati verificati: %1</translation>
    </message>
    <message>
        <source>%1 previously had different volumes for the PVCs %2. Those volumes are removed from its volume list and not restored; their backups stay in the bucket.</source>
        <translation>%1 in precedenza aveva volumi diversi per i PVC %2. Quei volumi vengono rimossi dal suo elenco dei volumi e non ripristinati; i loro backup restano nel bucket.</translation>
    </message>
    <message>
        <source>cert-manager is ordering these certificates: %1. The cluster&apos;s health shows the result.</source>
        <translation>cert-manager sta richiedendo questi certificati: %1. Lo stato del cluster mostra il risultato.</translation>
    </message>
    <message>
        <source>the castle file %1 in the same folder stores its secrets in the same file, %2</source>
        <translation>il file del castello %1, nella stessa cartella, salva i suoi segreti nello stesso file, %2</translation>
    </message>
    <message>
        <source>%1 is drained, and Longhorn can neither back up nor restore until the node is uncordoned</source>
        <translation>%1 è in drain, e in questo stato Longhorn non può eseguire backup né ripristini</translation>
    </message>
    <message>
        <source>the PersistentVolume %1 already refers to a different volume than the one of the PVC %2; set another persistentVolume for that entry in %3</source>
        <translation>il PersistentVolume %1 fa già riferimento a un volume diverso da quello del PVC %2; imposta un altro persistentVolume per quella voce in %3</translation>
    </message>
    <message>
        <source>this deploy would destroy the last Longhorn replica of %1, so nothing was done. Keep the machines that hold the data, or add --allow-data-loss to accept the loss</source>
        <translation>questo deploy distruggerebbe l’ultima replica Longhorn di %1, quindi non è stato fatto nulla. Mantieni le macchine che contengono i dati, oppure aggiungi --allow-data-loss per accettare la perdita</translation>
    </message>
    <message>
        <source>somebody changed the repository %1 meanwhile; try again</source>
        <translation>qualcuno ha modificato il repository %1 nel frattempo; riprova</translation>
    </message>
    <message>
        <source>the repository %1 has commits that the clone in %2 lacks; run git pull in that folder, and try again</source>
        <translation>il repository %1 ha commit che mancano nel clone in %2; esegui git pull in quella cartella e riprova</translation>
    </message>
    <message>
        <source>the repository %1 already contains files, and the folder %2 is not a clone of it; clone the repository, and move the castle&apos;s files into the clone</source>
        <translation>il repository %1 contiene già dei file e la cartella %2 non ne è un clone; clona il repository e sposta i file del castello nel clone</translation>
    </message>
    <message>
        <source>Give the deploy key write access, so that Flux can commit each new version.</source>
        <translation>Concedi alla chiave di deploy l&apos;accesso in scrittura, così Flux può fare il commit di ogni nuova versione.</translation>
    </message>
    <message>
        <source>waiting for the AWS load balancer&apos;s target group %1</source>
        <translation>in attesa del target group %1 del load balancer AWS</translation>
    </message>
    <message>
        <source>waiting for the AWS load balancer&apos;s listener on port %1</source>
        <translation>in attesa del listener del load balancer AWS sulla porta %1</translation>
    </message>
    <message>
        <source>waiting for the AWS resource %1 to be deleted</source>
        <translation>in attesa dell’eliminazione della risorsa AWS %1</translation>
    </message>
    <message>
        <source>the load balancer is using the address %1, so AWS assigns another private address to the machine</source>
        <translation>il load balancer sta usando l’indirizzo %1, quindi AWS assegna alla macchina un altro indirizzo privato</translation>
    </message>
    <message>
        <source>AWS has no capacity for %1 in this zone, so %2 is running with its previous type %3. Deploy again later, or use another instance type. If the node was drained, no new pods are scheduled on it until then</source>
        <translation>AWS non ha capacità per %1 in questa zona, quindi %2 è in esecuzione con il tipo precedente %3. Ripeti il deploy più tardi, oppure usa un altro tipo di istanza. Se è stato fatto il drain del nodo, fino ad allora non riceve nuovi pod</translation>
    </message>
    <message>
        <source>waiting for the VPC&apos;s subnet in zone %1</source>
        <translation>in attesa della subnet della VPC nella zona %1</translation>
    </message>
    <message>
        <source>waiting for the internet gateway %1 to be detached</source>
        <translation>in attesa che l’internet gateway %1 sia scollegato</translation>
    </message>
    <message>
        <source>the entry “%1” in %2 may be sent only to %3, so it was not sent to %4, the server in the castle file. If that server is also yours, run: castello secret allow %5 https://%4</source>
        <translation>la voce “%1” in %2 può essere inviata solo a %3, quindi non è stata inviata a %4, il server indicato nel file del castello. Se anche quel server è tuo, esegui: castello secret allow %5 https://%4</translation>
    </message>
    <message>
        <source>the key store entry “%1” has not been used with any server yet; run a plan first, which allows it to be sent to %2</source>
        <translation>la voce “%1” dell’archivio delle chiavi non è ancora stata usata con nessun server; esegui prima un piano, che ne autorizza l’invio a %2</translation>
    </message>
    <message>
        <source>the disks on %1 need %2, but the storage %3 has only %4 free</source>
        <translation>i dischi su %1 richiedono %2, ma lo storage %3 ha solo %4 liberi</translation>
    </message>
    <message>
        <source>the disks on %1 can grow to %2, but the storage %3 has only %4 free</source>
        <translation>i dischi su %1 possono crescere fino a %2, ma lo storage %3 ha solo %4 liberi</translation>
    </message>
    <message>
        <source>provider %1 has no pool %2</source>
        <translation>il provider %1 non ha un pool %2</translation>
    </message>
    <message>
        <source>provider %1 has no host %2</source>
        <translation>il provider %1 non ha un host %2</translation>
    </message>
    <message>
        <source>the template %1 is on the host %2, but not on %3</source>
        <translation>il template %1 è sull’host %2, ma non su %3</translation>
    </message>
    <message>
        <source>the image %1 is not on the storage %2 any more; deploy again</source>
        <translation>l&apos;immagine %1 non è più sullo storage %2; ripeti il deploy</translation>
    </message>
    <message>
        <source>VM %1 of machine %2 no longer exists; plan again</source>
        <translation>la VM %1 della macchina %2 non esiste più; rifai il piano</translation>
    </message>
    <message>
        <source>disks enlarged to %1</source>
        <translation>dischi ingranditi a %1</translation>
    </message>
    <message>
        <source>%1 needs the image %2</source>
        <translation>A %1 serve l’immagine %2</translation>
    </message>
    <message>
        <source>Set the value to %1</source>
        <translation>Imposta il valore a %1</translation>
    </message>
    <message>
        <source>Remove the entry that makes the folder include itself.</source>
        <translation>Rimuovi la voce per cui la cartella include se stessa.</translation>
    </message>
    <message>
        <source>Without the unneeded dependsOn entry, %1 is available about %2 s sooner.</source>
        <translation>Senza la voce superflua di dependsOn, %1 è disponibile circa %2 s prima.</translation>
    </message>
    <message>
        <source>The YAML has no key “%1”</source>
        <translation>Nello YAML non c&apos;è la chiave “%1”</translation>
    </message>
    <message>
        <source>gotk-components.yaml now lists Flux&apos;s controllers, so that Renovate keeps all of them when it updates Flux</source>
        <translation>gotk-components.yaml ora elenca i controller di Flux, così Renovate li mantiene tutti quando aggiorna Flux</translation>
    </message>
    <message>
        <source>Helm releases are ready only once their LoadBalancer addresses are assigned</source>
        <translation>le release Helm sono pronte solo quando i loro indirizzi LoadBalancer sono assegnati</translation>
    </message>
    <message>
        <source>Deploy, or update the list of backed-up volumes without a deploy</source>
        <translation>Esegui il deploy, oppure aggiorna l&apos;elenco dei volumi con backup senza deploy</translation>
    </message>
    <message>
        <source>Recovery: etcd was restored as by the “recover” command, %1 after it was lost. A real recovery loses all changes since the last snapshot.</source>
        <translation>Ripristino: etcd è stato ripristinato come con il comando “recover”, %1 dopo la perdita. Un ripristino reale perde tutte le modifiche successive all&apos;ultimo snapshot.</translation>
    </message>
    <message>
        <source>End of the failure drill: everything was up %1 after it started, in simulated time.</source>
        <translation>Fine dell&apos;esercitazione: tutto era attivo %1 dopo l&apos;inizio, in tempo simulato.</translation>
    </message>
    <message>
        <source>End of the failure drill: not everything was up %1 after it started; see Health.</source>
        <translation>Fine dell&apos;esercitazione: non tutto era attivo %1 dopo l&apos;inizio; vedi Stato.</translation>
    </message>
    <message>
        <source>Push the app&apos;s source once, so that its image is built. Then make the image&apos;s package public, because GitHub creates it as private, or set apps.%1.credentials.</source>
        <translation>Esegui un primo push del codice dell&apos;app, così viene creata la sua immagine. Poi rendi pubblico il package dell&apos;immagine, perché GitHub lo crea privato, oppure imposta apps.%1.credentials.</translation>
    </message>
    <message>
        <source>Resume the image automation with “flux resume image”.</source>
        <translation>Riattiva l&apos;automazione delle immagini con “flux resume image”.</translation>
    </message>
    <message>
        <source>no snapshot yet</source>
        <comment>snapshot</comment>
        <translation>ancora nessuno snapshot</translation>
    </message>
    <message>
        <source>The client certificate in the exported kubeconfig or talosconfig was not renewed.</source>
        <translation>Il certificato client nel kubeconfig o talosconfig esportato non è stato rinnovato.</translation>
    </message>
    <message>
        <source>Scale the workload up again</source>
        <translation>Aumenta di nuovo le repliche del workload</translation>
    </message>
    <message>
        <source>Bring the machines that are down back online.</source>
        <translation>Rimetti in funzione le macchine che sono ferme.</translation>
    </message>
    <message>
        <source>List the names of the machines and workloads</source>
        <translation>Elenca i nomi delle macchine e dei workload</translation>
    </message>
    <message>
        <source>If the other control planes are lost for good, recover etcd from the remaining one&apos;s data</source>
        <translation>Se gli altri control plane sono persi definitivamente, ripristina etcd dai dati di quello rimasto</translation>
    </message>
    <message>
        <source>the machine&apos;s VM exists without a machine config; the VM is stopped and its settings are changed</source>
        <translation>la VM della macchina esiste senza configurazione; viene arrestata e le sue impostazioni vengono modificate</translation>
    </message>
    <message>
        <source>the VM could not be read (%1)</source>
        <translation>non è stato possibile leggere la VM (%1)</translation>
    </message>
    <message>
        <source>the VM has the castle&apos;s ownership tag, but its description lacks the ownership line that Castello writes</source>
        <translation>la VM ha il tag di proprietà del castello, ma nella descrizione manca la riga di proprietà scritta da Castello</translation>
    </message>
    <message>
        <source>the VM has the SMBIOS UUID of one of the castle&apos;s machines, but no ownership tag, and no ownership line in its description</source>
        <translation>la VM ha l&apos;UUID SMBIOS di una macchina del castello, ma non il tag di proprietà né la riga di proprietà nella descrizione</translation>
    </message>
    <message>
        <source>the VM was cloned by an interrupted deploy whose journal is not on this computer; deploy again from the computer that has the journal, or delete the VM</source>
        <translation>la VM è stata clonata da un deploy interrotto, il cui journal non è su questo computer; ripeti il deploy dal computer che ha il journal, oppure elimina la VM</translation>
    </message>
    <message>
        <source>the VM was cloned by an interrupted deploy, and has since been used or copied; delete the copy, or the VM and all its copies</source>
        <translation>la VM è stata clonata da un deploy interrotto, e da allora è stata usata o copiata; elimina la copia, oppure la VM e tutte le sue copie</translation>
    </message>
    <message>
        <source>the VM was converted to a template</source>
        <translation>la VM è stata convertita in un template</translation>
    </message>
    <message>
        <source>If the VM is a machine of this castle, adopt it so that Castello manages it</source>
        <translation>Se la VM è una macchina di questo castello, adottala perché Castello la gestisca</translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; it has no PVC, so it will not be restored</source>
        <translation>%1, prima viene eseguito il backup del volume; non ha un PVC, quindi non verrà ripristinato</translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; no backup so far</source>
        <translation>%1, prima viene eseguito il backup del volume; finora nessun backup</translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; last backup %2</source>
        <translation>%1, prima viene eseguito il backup del volume; ultimo backup: %2</translation>
    </message>
    <message>
        <source>%1, the volume is restored from its newest backup</source>
        <translation>%1, il volume viene ripristinato dal backup più recente</translation>
    </message>
    <message>
        <source>%1, the volume is restored from its backup of %2, or a newer one</source>
        <translation>%1, il volume viene ripristinato dal backup del %2, o da uno più recente</translation>
    </message>
    <message>
        <source>%1, the volume has no backup and is lost</source>
        <translation>%1, il volume non ha backup e va perso</translation>
    </message>
    <message>
        <source>no machine is created or destroyed; the existing machines are brought up</source>
        <translation>nessuna macchina viene creata o distrutta; quelle esistenti vengono avviate</translation>
    </message>
    <message>
        <source>all services stop when the machines are destroyed</source>
        <translation>tutti i servizi si fermano quando le macchine vengono distrutte</translation>
    </message>
    <message>
        <source>Disks and volumes: %1.</source>
        <translation>Dischi e volumi: %1.</translation>
    </message>
    <message>
        <source>Use version %1 or later.</source>
        <translation>Usa la versione %1 o una successiva.</translation>
    </message>
    <message>
        <source>%1; delete the object</source>
        <translation>%1; elimina l&apos;oggetto</translation>
    </message>
    <message>
        <source>%1; use apiVersion %2</source>
        <translation>%1; usa apiVersion %2</translation>
    </message>
    <message>
        <source>the listed backups were written to the backup target %1, but the castle file specifies %2. The restore fails unless they were copied there</source>
        <translation>i backup elencati sono stati scritti nella destinazione %1, ma il file del castello indica %2. Il ripristino fallisce se non sono stati copiati lì</translation>
    </message>
    <message>
        <source>Reachable from the internet: %1. To limit who reaches them, set “webAccess” of the provider.</source>
        <translation>Raggiungibili da internet: %1. Per limitare chi li raggiunge, imposta “webAccess” del provider.</translation>
    </message>
    <message>
        <source>this network is left out: on AWS, a machine has only one network interface</source>
        <translation>questa rete è omessa: su AWS una macchina ha una sola interfaccia di rete</translation>
    </message>
    <message>
        <source>left out of the cloud deployment: these settings depend on your own hardware or network</source>
        <translation>escluse dal deploy nel cloud: queste impostazioni dipendono dal tuo hardware o dalla tua rete</translation>
    </message>
    <message>
        <source>The cluster may be deployed on the provider “%1”, but its deployment record %2 cannot be read.</source>
        <translation>Il cluster potrebbe essere distribuito sul provider “%1”, ma il file di registrazione del deploy %2 non è leggibile.</translation>
    </message>
    <message>
        <source>volume data cannot be moved to the cloud without backups in an S3 bucket</source>
        <translation>senza backup in un bucket S3, i dati dei volumi non si possono spostare nel cloud</translation>
    </message>
    <message>
        <source>your own servers, such as registry mirrors or a KMS, must be reachable from the internet for the cloud deployment</source>
        <translation>per il deploy nel cloud i tuoi server, come i mirror dei registry o un KMS, devono essere raggiungibili da internet</translation>
    </message>
    <message>
        <source>A VM can have at most %1 devices of this type (PCI or USB)</source>
        <translation>Una VM può avere al massimo %1 dispositivi di questo tipo (PCI o USB)</translation>
    </message>
    <message>
        <source>the VM has a PCI or USB device</source>
        <translation>la VM ha un dispositivo PCI o USB</translation>
    </message>
    <message>
        <source>the VM&apos;s CPU type “%1” depends on the processor of the host</source>
        <translation>il tipo di CPU “%1” della VM dipende dal processore dell&apos;host</translation>
    </message>
    <message>
        <source>the VM has snapshots on local storage</source>
        <translation>la VM ha snapshot su storage locale</translation>
    </message>
    <message>
        <source>Use the default CPU type</source>
        <translation>Usa il tipo di CPU predefinito</translation>
    </message>
    <message>
        <source>Remove the “%1” setting</source>
        <translation>Rimuovi l’impostazione “%1”</translation>
    </message>
    <message>
        <source>Use VMIDs %1-%2</source>
        <translation>Usa i VMID %1-%2</translation>
    </message>
    <message>
        <source>Write the host name without https:// and without a port.</source>
        <translation>Scrivi il nome host senza https:// e senza porta.</translation>
    </message>
    <message>
        <source>Castello cannot infer the network between the machines from the cluster endpoint, because the endpoint is a DNS name or an address outside their networks.</source>
        <translation>Castello non può dedurre la rete tra le macchine dall’endpoint del cluster, perché l’endpoint è un nome DNS o un indirizzo esterno alle loro reti.</translation>
    </message>
    <message>
        <source>Use an address from the load balancer pool.</source>
        <translation>Usa un indirizzo del pool del load balancer.</translation>
    </message>
    <message>
        <source>Raise the memory limit, or lower the memory request.</source>
        <translation>Alza il limite di memoria, o abbassa la richiesta di memoria.</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a Helm release and its namespace</source>
        <translation>“%1” non può essere il nome di una release Helm e del suo namespace</translation>
    </message>
    <message>
        <source>Write a branch name without spaces and without “..”, such as main.</source>
        <translation>Scrivi un nome di branch senza spazi e senza “..”, ad esempio main.</translation>
    </message>
    <message>
        <source>Give the provider or network a name such as home or lan.</source>
        <translation>Dai al provider o alla rete un nome come home o lan.</translation>
    </message>
    <message>
        <source>Remove the node label</source>
        <translation>Rimuovi la label del nodo</translation>
    </message>
    <message>
        <source>Set the machine count of %1 to %2</source>
        <translation>Imposta a %2 il numero di macchine di %1</translation>
    </message>
    <message>
        <source>Spread the machines of %1 over all hosts</source>
        <translation>Distribuisci le macchine di %1 su tutti gli host</translation>
    </message>
    <message>
        <source>Use a Kubernetes version in the supported range, or Talos %1. On a running cluster, upgrade Talos first.</source>
        <translation>Usa una versione di Kubernetes dell&apos;intervallo supportato, oppure Talos %1. Su un cluster in esecuzione, aggiorna prima Talos.</translation>
    </message>
    <message>
        <source>Use a version in the supported range.</source>
        <translation>Usa una versione dell&apos;intervallo supportato.</translation>
    </message>
    <message>
        <source>the field “%1” is missing or wrong</source>
        <translation>il campo “%1” manca o è errato</translation>
    </message>
    <message>
        <source>PVC %1 or its volume is listed twice</source>
        <translation>il PVC %1 o il suo volume è elencato due volte</translation>
    </message>
    <message>
        <source>Finish the etcd recovery before you deploy</source>
        <translation>Completa il ripristino di etcd prima del deploy</translation>
    </message>
    <message>
        <source>%1 is %2 in the OpenTofu file and %3 in the castle</source>
        <translation>%1 è %2 nel file OpenTofu e %3 nel castello</translation>
    </message>
    <message>
        <source>this step was skipped after an error</source>
        <translation>questo passo è stato saltato dopo un errore</translation>
    </message>
    <message>
        <source>a different field value (not shown)</source>
        <translation>un valore diverso del campo (non mostrato)</translation>
    </message>
    <message>
        <source>the Kustomization uses the field %1, which the comparison with Git does not support</source>
        <translation>la Kustomization usa il campo %1, che il confronto con Git non supporta</translation>
    </message>
    <message>
        <source>not compared with Git: %1</source>
        <translation>non confrontato con Git: %1</translation>
    </message>
    <message>
        <source>the component versions are saved in %1</source>
        <translation>le versioni dei componenti sono salvate in %1</translation>
    </message>
    <message>
        <source>the kubeconfig is stored encrypted in %1</source>
        <translation>il kubeconfig è salvato cifrato in %1</translation>
    </message>
    <message>
        <source>it is an LXC container, not a VM</source>
        <translation>è un container LXC, non una VM</translation>
    </message>
    <message>
        <source>it is a VM template; clone it and adopt the clone</source>
        <translation>è un template di VM; clonalo e adotta il clone</translation>
    </message>
    <message>
        <source>the VM belongs to another castle (%1); destroy it from that castle</source>
        <translation>la VM appartiene a un altro castello (%1); distruggila da quel castello</translation>
    </message>
    <message>
        <source>the VM is locked (%1); wait until the lock is released</source>
        <translation>la VM è bloccata (%1); attendi che il lock venga rilasciato</translation>
    </message>
    <message>
        <source>the VM is running; shut it down first</source>
        <translation>la VM è in esecuzione; spegnila prima</translation>
    </message>
    <message>
        <source>the VM is already the machine %1 of this castle</source>
        <translation>la VM è già la macchina %1 di questo castello</translation>
    </message>
    <message>
        <source>the VM is a copy of %1 and is configured with the same address; destroy it manually</source>
        <translation>la VM è una copia di %1 ed è configurata con lo stesso indirizzo; distruggila manualmente</translation>
    </message>
    <message>
        <source>Delete the duplicate VM first; to find it, run</source>
        <translation>Elimina prima la VM duplicata; per trovarla, esegui</translation>
    </message>
    <message>
        <source>The VM&apos;s notes are kept:</source>
        <translation>Le note della VM vengono mantenute:</translation>
    </message>
    <message>
        <source>  the VM&apos;s SMBIOS UUID, its tags, and a line added to its notes that records the owner</source>
        <translation>  l’UUID SMBIOS della VM, i suoi tag e una riga aggiunta alle note che indica il proprietario</translation>
    </message>
    <message>
        <source>the machine&apos;s Talos API still responds</source>
        <translation>l’API Talos della macchina risponde ancora</translation>
    </message>
    <message>
        <source>remove the extension, or choose a version of Talos that has it</source>
        <translation>rimuovi l’estensione, oppure scegli una versione di Talos che la includa</translation>
    </message>
    <message>
        <source>give each castle a folder of its own, or set secrets.bundle to a different file</source>
        <translation>dai a ogni castello una cartella propria, o imposta secrets.bundle su un file diverso</translation>
    </message>
    <message>
        <source>VM %1 exists, but the API token cannot see it. It may be the machine %2, and still have that machine&apos;s address and data. If so, %3</source>
        <translation>La VM %1 esiste, ma il token API non può vederla. Potrebbe essere la macchina %2 e averne ancora l’indirizzo e i dati. In tal caso, %3</translation>
    </message>
    <message>
        <source>Restore the file with the cluster&apos;s age identity from Git, or create a new identity</source>
        <translation>Ripristina da Git il file con l’identità age del cluster, oppure crea una nuova identità</translation>
    </message>
    <message numerus="yes">
        <source>%n Git commit(s) of yours</source>
        <translation>
            <numerusform>%n tuo commit Git</numerusform>
            <numerusform>%n tuoi commit Git</numerusform>
        </translation>
    </message>
    <message>
        <source>the cluster&apos;s secrets already exist</source>
        <translation>i segreti del cluster esistono già</translation>
    </message>
    <message>
        <source>secrets created and encrypted: %1</source>
        <translation>segreti creati e cifrati: %1</translation>
    </message>
    <message>
        <source>Uncordon the node</source>
        <translation>Rimuovi il cordon dal nodo</translation>
    </message>
    <message>
        <source>If the machine that runs those pods has failed, mark it out of service</source>
        <translation>Se la macchina che esegue quei pod è guasta, contrassegnala come fuori servizio</translation>
    </message>
    <message>
        <source>%1 is saved on this computer, but not in the Git repository</source>
        <translation>%1 è stato salvato su questo computer, ma non nel repository Git</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) listed in the castle&apos;s volume list file</source>
        <translation>
            <numerusform>%n volume registrato nel file con l’elenco dei volumi del castello</numerusform>
            <numerusform>%n volumi registrati nel file con l’elenco dei volumi del castello</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) reserved for restoring from backup</source>
        <translation>
            <numerusform>%n volume riservato per il ripristino dal backup</numerusform>
            <numerusform>%n volumi riservati per il ripristino dal backup</numerusform>
        </translation>
    </message>
    <message>
        <source>the backup target has backups of PVCs that are not in the volume list %1, so these PVCs are not restored and start empty: %2</source>
        <translation>la destinazione contiene backup di PVC che non sono nell’elenco dei volumi %1, quindi questi PVC non vengono ripristinati e partono vuoti: %2</translation>
    </message>
    <message>
        <source>The cluster is destroyed, but the file that records its cloud deployment could not be updated: %1</source>
        <translation>Il cluster è distrutto, ma non è stato possibile aggiornare il file che registra il suo deploy nel cloud: %1</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 cannot carry out the request now; wait and try again.</source>
        <translation>L&apos;API Kubernetes su %1 non può eseguire la richiesta adesso; attendi e riprova.</translation>
    </message>
    <message>
        <source>The deploy key has not been created yet.</source>
        <translation>La chiave di deploy non è ancora stata creata.</translation>
    </message>
    <message>
        <source>The test of the deploy key failed: %1</source>
        <translation>La prova della chiave di deploy non è riuscita: %1</translation>
    </message>
    <message>
        <source>nothing was stored in the key store</source>
        <translation>non è stato salvato nulla nell’archivio delle chiavi</translation>
    </message>
    <message>
        <source>Website files</source>
        <translation>File del sito web</translation>
    </message>
    <message>
        <source>Container image</source>
        <translation>Immagine del container</translation>
    </message>
    <message>
        <source>Your age key</source>
        <translation>La tua chiave age</translation>
    </message>
    <message>
        <source>Cluster&apos;s age key</source>
        <translation>Chiave age del cluster</translation>
    </message>
    <message>
        <source>%1: missing from the key store.</source>
        <translation>%1: valore mancante nell’archivio delle chiavi.</translation>
    </message>
    <message>
        <source>%1: saved in the key store, not tested.</source>
        <translation>%1: valore salvato nell’archivio delle chiavi, non provato.</translation>
    </message>
    <message>
        <source>Sign in to AWS with: %1</source>
        <translation>Accedi ad AWS con: %1</translation>
    </message>
    <message>
        <source>To see why the AWS CLI failed, run: %1</source>
        <translation>Per vedere il motivo dell’errore della AWS CLI, esegui: %1</translation>
    </message>
    <message>
        <source>the AWS resource is set up</source>
        <translation>la risorsa AWS è configurata</translation>
    </message>
    <message>
        <source>%1 has no credentials entry “%2”; %3</source>
        <translation>%1 non ha una voce di credenziali “%2”; %3</translation>
    </message>
    <message>
        <source>The groups use different Talos images, so the file name must identify the image to upload. Save %1 as %2</source>
        <translation>I gruppi usano immagini Talos diverse, quindi il nome del file deve identificare l’immagine da caricare. Salva %1 come %2</translation>
    </message>
    <message>
        <source>run “pvesm status” on that host to see why the storage is not active</source>
        <translation>esegui “pvesm status” su quell&apos;host per vedere perché lo storage non è attivo</translation>
    </message>
    <message>
        <source>allow the content type with “pvesm set %1 --content %2”</source>
        <translation>consenti il tipo di contenuto con “pvesm set %1 --content %2”</translation>
    </message>
    <message>
        <source>set up the device in Proxmox under Datacenter, Resource Mappings, or place the machine on another host</source>
        <translation>configura il dispositivo in Proxmox in Datacenter, Resource Mappings, oppure metti la macchina su un altro host</translation>
    </message>
    <message>
        <source>if the bridge is a VNet, the privilege SDN.Use on /sdn/zones/ZONE/%1 is missing; find its ZONE under Datacenter, SDN, VNets</source>
        <translation>se il bridge è una VNet, manca il privilegio SDN.Use su /sdn/zones/ZONE/%1; trovi la sua ZONE in Datacenter, SDN, VNets</translation>
    </message>
    <message>
        <source>create the pool with “pveum pool add %1”</source>
        <translation>crea il pool con “pveum pool add %1”</translation>
    </message>
    <message>
        <source>switch the host on, or place its machines elsewhere</source>
        <translation>accendi l’host, o colloca altrove le sue macchine</translation>
    </message>
    <message>
        <source>upgrade Proxmox VE to 8.4 or later, or set image: auto to install Talos from the ISO</source>
        <translation>aggiorna Proxmox VE alla 8.4 o successiva, oppure imposta image: auto per installare Talos dalla ISO</translation>
    </message>
    <message>
        <source>under Datacenter, Options, set User Tag Access to “free”, or to “list” with these tags among its Predefined Tags; none of them may be among the Registered Tags</source>
        <translation>in Datacenter, Options imposta User Tag Access su “free”, o su “list” con questi tag tra i Predefined Tags; nessuno deve stare tra i Registered Tags</translation>
    </message>
    <message>
        <source>the template&apos;s clones would not get their IP addresses; remove the setting with “qm set %1 --delete cicustom”</source>
        <translation>i cloni del template non riceverebbero i loro indirizzi IP; rimuovi l’impostazione con “qm set %1 --delete cicustom”</translation>
    </message>
    <message>
        <source>set “template” to the VMID of the template to use: %1</source>
        <translation>imposta “template” sul VMID del template da usare: %1</translation>
    </message>
    <message>
        <source>the process environment</source>
        <translation>l&apos;ambiente del processo</translation>
    </message>
    <message>
        <source>the value is not valid base64</source>
        <translation>il valore non è base64 valido</translation>
    </message>
    <message>
        <source>SOPS can only encrypt a YAML mapping without a key “sops”; rename that key</source>
        <translation>SOPS può cifrare solo una mappa YAML senza una chiave “sops”; rinomina quella chiave</translation>
    </message>
    <message>
        <source>the SOPS file is also encrypted for keys that are not age keys, which would lose access; edit it with sops</source>
        <translation>il file SOPS è cifrato anche per chiavi che non sono chiavi age e che perderebbero l’accesso; modificalo con sops</translation>
    </message>
    <message>
        <source>a value in the SOPS file is not text; decrypt the file with sops itself</source>
        <translation>un valore del file SOPS non è testo; decifra il file con sops stesso</translation>
    </message>
    <message>
        <source>%1 cannot carry out the request in its present state; wait and try again.</source>
        <translation>%1 non può eseguire la richiesta nel suo stato attuale; attendi e riprova.</translation>
    </message>
    <message>
        <source>(this backup may belong to another cluster)</source>
        <translation>(questo backup potrebbe appartenere a un altro cluster)</translation>
    </message>
    <message>
        <source>To list all machines and pods that have resource usage data, run</source>
        <translation>Per elencare tutte le macchine e i pod con dati di utilizzo delle risorse, esegui</translation>
    </message>
    <message>
        <source>No kubelet reports resource usage.</source>
        <translation>Nessun kubelet comunica l&apos;utilizzo delle risorse.</translation>
    </message>
    <message>
        <source>The log stream resumed.</source>
        <translation>Il flusso del log è ripreso.</translation>
    </message>
    <message>
        <source>Added the image %1 to the lab&apos;s registry.</source>
        <translation>Immagine %1 aggiunta al registry del lab.</translation>
    </message>
    <message>
        <source>Deploy the pending changes first</source>
        <translation>Esegui prima il deploy delle modifiche in sospeso</translation>
    </message>
    <message>
        <source>3 of 3: destroy the old cluster %1</source>
        <translation>3 di 3: distruggere il vecchio cluster %1</translation>
    </message>
    <message>
        <source>List the backups of all volumes</source>
        <translation>Elenca i backup di tutti i volumi</translation>
    </message>
    <message>
        <source>Restore a PVC from the backup of a given day</source>
        <translation>Ripristina un PVC dal backup di un dato giorno</translation>
    </message>
    <message>
        <source>Take an etcd snapshot</source>
        <translation>Crea uno snapshot di etcd</translation>
    </message>
    <message>
        <source>Recover etcd from the newest available data</source>
        <translation>Ripristina etcd dai dati più recenti disponibili</translation>
    </message>
    <message>
        <source>Recover etcd from a snapshot</source>
        <translation>Ripristina etcd da uno snapshot</translation>
    </message>
    <message>
        <source>Run the maintenance from cron, with keys from environment variables</source>
        <translation>Esegui la manutenzione da cron, con le chiavi prese dalle variabili d&apos;ambiente</translation>
    </message>
    <message>
        <source>A maintenance task failed.</source>
        <translation>Un&apos;attività di manutenzione non è riuscita.</translation>
    </message>
    <message>
        <source>Set the number of workers to four</source>
        <translation>Imposta a quattro il numero di worker</translation>
    </message>
    <message>
        <source>Set the list of a network&apos;s DNS servers</source>
        <translation>Imposta l&apos;elenco dei server DNS di una rete</translation>
    </message>
    <message>
        <source>Create a castle from a folder of Talos configs</source>
        <translation>Crea un castello da una cartella di configurazioni Talos</translation>
    </message>
    <message>
        <source>Import from the machines of a running cluster</source>
        <translation>Importa dalle macchine di un cluster in esecuzione</translation>
    </message>
    <message>
        <source>Write the Talos configs and Flux manifests into a folder</source>
        <translation>Scrivi le configurazioni Talos e i manifest di Flux in una cartella</translation>
    </message>
    <message>
        <source>Export a deployed castle as an OpenTofu project</source>
        <translation>Esporta come progetto OpenTofu un castello già distribuito</translation>
    </message>
    <message>
        <source>Export a castle that has no VMs yet as an OpenTofu project</source>
        <translation>Esporta come progetto OpenTofu un castello che non ha ancora VM</translation>
    </message>
    <message>
        <source>Export the diagram without addresses, so that it is safe to publish</source>
        <translation>Esporta il diagramma senza indirizzi, così da poterlo pubblicare</translation>
    </message>
    <message>
        <source>From cron, destroy the cluster when metadata.lifetime has passed</source>
        <translation>Da cron, distruggi il cluster quando metadata.lifetime è trascorso</translation>
    </message>
    <message>
        <source>The cluster was destroyed, or --expired was given and its lifetime has not ended yet.</source>
        <translation>Il cluster è stato distrutto, oppure è stato indicato --expired e non è ancora scaduto.</translation>
    </message>
    <message>
        <source>List the available Talos and Kubernetes upgrades</source>
        <translation>Elenca gli aggiornamenti disponibili di Talos e Kubernetes</translation>
    </message>
    <message>
        <source>Estimate the cost at the provider named “cloud”</source>
        <translation>Stima il costo sul provider chiamato “cloud”</translation>
    </message>
    <message>
        <source>Move the cluster to the provider named “cloud”</source>
        <translation>Sposta il cluster sul provider chiamato “cloud”</translation>
    </message>
    <message>
        <source>Print the public SSH key that Flux uses for Git</source>
        <translation>Stampa la chiave SSH pubblica che Flux usa per Git</translation>
    </message>
    <message>
        <source>Make Flux apply the latest commit now</source>
        <translation>Fai applicare subito a Flux l&apos;ultimo commit</translation>
    </message>
    <message>
        <source>Reconcile all Flux Kustomizations</source>
        <translation>Riconcilia tutte le Kustomization di Flux</translation>
    </message>
    <message>
        <source>Compare all Flux Kustomizations with Git</source>
        <translation>Confronta tutte le Kustomization di Flux con Git</translation>
    </message>
    <message>
        <source>Check the castle&apos;s Flux repository</source>
        <translation>Controlla il repository Flux del castello</translation>
    </message>
    <message>
        <source>Check one cluster&apos;s folder in a local clone of a Flux repository</source>
        <translation>Controlla la cartella di un cluster nel clone locale di un repository Flux</translation>
    </message>
    <message>
        <source>Resume all suspended Flux Kustomizations</source>
        <translation>Riattiva tutte le Kustomization di Flux sospese</translation>
    </message>
    <message>
        <source>Retry failed TLS certificate orders</source>
        <translation>Ripeti le richieste di certificati fallite</translation>
    </message>
    <message>
        <source>Retry failed certificate orders after you corrected a DNS record</source>
        <translation>Ripeti le richieste di certificato fallite dopo aver corretto un record DNS</translation>
    </message>
    <message>
        <source>Request one TLS certificate again</source>
        <translation>Richiedi di nuovo un certificato TLS</translation>
    </message>
    <message>
        <source>Show the cluster&apos;s problems</source>
        <translation>Mostra i problemi del cluster</translation>
    </message>
    <message>
        <source>Keep watching the cluster&apos;s health</source>
        <translation>Continua a osservare lo stato del cluster</translation>
    </message>
    <message>
        <source>The cluster&apos;s health could not be checked.</source>
        <translation>Non è stato possibile controllare lo stato del cluster.</translation>
    </message>
    <message>
        <source>The cluster has a problem that needs attention, or the castle is not deployed.</source>
        <translation>Il cluster ha un problema che richiede attenzione, oppure il castello non è distribuito.</translation>
    </message>
    <message>
        <source>Show the cluster&apos;s events of the last week</source>
        <translation>Mostra 7 giorni di eventi del cluster</translation>
    </message>
    <message>
        <source>Show the last 20 events of the application “blog”</source>
        <translation>Mostra gli ultimi 20 eventi dell&apos;applicazione “blog”</translation>
    </message>
    <message>
        <source>Show the current CPU, memory and disk usage</source>
        <translation>Mostra l&apos;utilizzo attuale di CPU, memoria e disco</translation>
    </message>
    <message>
        <source>Show one machine&apos;s resource usage over the last day</source>
        <translation>Mostra l&apos;utilizzo delle risorse di una macchina nell&apos;ultimo giorno</translation>
    </message>
    <message>
        <source>Write an archive to attach to a bug report</source>
        <translation>Scrivi un archivio da allegare a una segnalazione di bug</translation>
    </message>
    <message>
        <source>Allow the backup keys to be sent to a second S3 endpoint</source>
        <translation>Consenti l&apos;invio delle chiavi dei backup a un secondo endpoint S3</translation>
    </message>
    <message>
        <source>Remove the key store entry “backups”</source>
        <translation>Rimuovi la voce “backups” dall&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>Create your age identity in the system keychain</source>
        <translation>Crea la tua identità age nel portachiavi di sistema</translation>
    </message>
    <message>
        <source>Create your age identity in a passphrase-protected file</source>
        <translation>Crea la tua identità age in un file protetto da passphrase</translation>
    </message>
    <message>
        <source>Print the public key of your age identity</source>
        <translation>Stampa la chiave pubblica della tua identità age</translation>
    </message>
    <message>
        <source>Create the age identity with which Flux decrypts secrets</source>
        <translation>Crea l&apos;identità age con cui Flux decifra i segreti</translation>
    </message>
    <message>
        <source>Import the Talos secrets from a file</source>
        <translation>Importa i segreti Talos da un file</translation>
    </message>
    <message>
        <source>Print the cluster&apos;s Talos secrets</source>
        <translation>Stampa i segreti Talos del cluster</translation>
    </message>
    <message>
        <source>Simulate a new image version of the application “blog”</source>
        <translation>Simula una nuova versione dell&apos;immagine dell&apos;applicazione “blog”</translation>
    </message>
    <message>
        <source>End all simulated faults</source>
        <translation>Termina tutti i guasti simulati</translation>
    </message>
    <message>
        <source>Set the simulated AWS quota to five vCPUs</source>
        <translation>Imposta a cinque vCPU la quota dell&apos;AWS simulato</translation>
    </message>
    <message>
        <source>Create a simulated VM that occupies VMID 420</source>
        <translation>Crea una VM simulata che occupa il VMID 420</translation>
    </message>
    <message>
        <source>Run “tofu plan” against the simulated lab</source>
        <translation>Esegui “tofu plan” sul lab simulato</translation>
    </message>
    <message>
        <source>Let the pods of a stopped VM move to other nodes</source>
        <translation>Fai spostare su altri nodi i pod di una VM arrestata</translation>
    </message>
    <message>
        <source>Mark a node out of service when you know that its unreachable host is off</source>
        <translation>Segna un nodo come fuori servizio se sai che il suo host irraggiungibile è spento</translation>
    </message>
    <message>
        <source>Scale the workload “blog” to three pods</source>
        <translation>Scala il workload “blog” a tre pod</translation>
    </message>
    <message>
        <source>Open a shell in a pod</source>
        <translation>Apri una shell in un pod</translation>
    </message>
    <message>
        <source>Run one command in a pod</source>
        <translation>Esegui un solo comando in un pod</translation>
    </message>
    <message>
        <source>You stopped the port forwarding.</source>
        <translation>Hai interrotto l&apos;inoltro della porta.</translation>
    </message>
    <message>
        <source>Write the kubeconfig to a file</source>
        <translation>Scrivi il kubeconfig in un file</translation>
    </message>
    <message>
        <source>Write a talosconfig that gives read-only access for a day</source>
        <translation>Scrivi un talosconfig che concede l&apos;accesso in sola lettura per un giorno</translation>
    </message>
    <message>
        <source>Print the commands that create Castello&apos;s Proxmox API token</source>
        <translation>Stampa i comandi che creano il token API Proxmox di Castello</translation>
    </message>
    <message>
        <source>Print the commands that create an API token for OpenTofu</source>
        <translation>Stampa i comandi che creano un token API per OpenTofu</translation>
    </message>
    <message>
        <source>Print the AWS IAM policy that Castello needs</source>
        <translation>Stampa la policy IAM di AWS che serve a Castello</translation>
    </message>
    <message>
        <source>Test a provider&apos;s connection and permissions</source>
        <translation>Verifica connessione e permessi del provider</translation>
    </message>
    <message>
        <source>Check the connection to Proxmox VE</source>
        <translation>Controlla la connessione a Proxmox VE</translation>
    </message>
    <message>
        <source>List the stored Talos images</source>
        <translation>Elenca le immagini Talos salvate</translation>
    </message>
    <message>
        <source>Show which Talos image to download</source>
        <translation>Mostra quale immagine Talos scaricare</translation>
    </message>
    <message>
        <source>Upload the downloaded Talos image</source>
        <translation>Carica l&apos;immagine Talos scaricata</translation>
    </message>
    <message>
        <source>Delete the Talos images that the castle does not use</source>
        <translation>Elimina le immagini Talos che il castello non usa</translation>
    </message>
    <message>
        <source>Deploy the sample castle in the simulated lab</source>
        <translation>Esegui il deploy del castello di esempio nel lab simulato</translation>
    </message>
    <message>
        <source>Create a castle file from the built-in sample</source>
        <translation>Crea il file di un castello dall&apos;esempio integrato</translation>
    </message>
    <message>
        <source>Check a castle file</source>
        <translation>Verifica il file di un castello</translation>
    </message>
    <message>
        <source>Kustomizations that were not checked (they use another source, or their path contains a variable): %1</source>
        <translation>Kustomization non controllate (usano un’altra sorgente, o il percorso contiene una variabile): %1</translation>
    </message>
    <message>
        <source>  objects that are missing, because Flux does not apply them: %1. Deploy again, or restore the files that were removed from the workloads repository</source>
        <translation>  oggetti mancanti, perché Flux non li applica: %1. Ripeti il deploy, oppure ripristina i file rimossi dal repository dei workload</translation>
    </message>
    <message>
        <source>  upgrade available: %1 %2 (versions.%3 is %4)</source>
        <translation>  aggiornamento disponibile: %1 %2 (versions.%3 è %4)</translation>
    </message>
    <message>
        <source>%1, assigned before the group was renamed</source>
        <translation>%1, assegnato prima del cambio di nome del gruppo</translation>
    </message>
    <message>
        <source>no ID yet; “Save as” assigns one</source>
        <translation>ancora nessun ID; lo assegna “Salva con nome”</translation>
    </message>
    <message>
        <source>Connection of %1</source>
        <translation>Collegamento di %1</translation>
    </message>
    <message>
        <source>Removing this connection from the diagram also removes the setting below.</source>
        <translation>Rimuovere questo collegamento dal diagramma rimuove anche l&apos;impostazione qui sotto.</translation>
    </message>
    <message>
        <source>A note or frame is part of the diagram only. Press F2 on the canvas to edit its text.</source>
        <translation>Una nota o una cornice fa parte solo del diagramma. Premi F2 sul canvas per modificarne il testo.</translation>
    </message>
    <message>
        <source>on %1; the image is shared, so it stays after a destroy</source>
        <translation>su %1; l&apos;immagine è condivisa, quindi resta dopo una distruzione</translation>
    </message>
    <message>
        <source>File not saved to disk yet: %1</source>
        <translation>File non ancora salvato su disco: %1</translation>
    </message>
    <message>
        <source>No difference: the file %1 matches the text shown here.</source>
        <translation>Nessuna differenza: il file %1 corrisponde al testo mostrato qui.</translation>
    </message>
    <message>
        <source>In the castle file: “%1”, line %2</source>
        <translation>Nel file del castello: “%1”, riga %2</translation>
    </message>
    <message>
        <source>Adopt this VM into the castle? Type yes:</source>
        <translation>Adottare questa VM nel castello? Scrivi yes:</translation>
    </message>
    <message>
        <source>image deleted: %1</source>
        <translation>immagine eliminata: %1</translation>
    </message>
    <message>
        <source>  the certificate was issued for other names: %1</source>
        <translation>  il certificato è stato emesso per altri nomi: %1</translation>
    </message>
    <message>
        <source>this step was already completed in the meantime</source>
        <translation>questo passo è già stato completato nel frattempo</translation>
    </message>
    <message>
        <source>Most likely cause: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation>Causa più probabile: %1 %2</translation>
    </message>
    <message numerus="yes">
        <source>%n of the remaining steps depend(s) on a failed step.</source>
        <translation>
            <numerusform>Dei passi rimanenti, %n dipende da un passo fallito.</numerusform>
            <numerusform>Dei passi rimanenti, %n dipendono da un passo fallito.</numerusform>
        </translation>
    </message>
    <message>
        <source>Diagram li&amp;nes</source>
        <translation>Li&amp;nee del diagramma</translation>
    </message>
    <message>
        <source>The load balancer pool must be one address range, or one IPv4 range and one IPv6 range</source>
        <translation>Il pool del load balancer deve essere un intervallo di indirizzi, oppure un intervallo IPv4 e uno IPv6</translation>
    </message>
    <message>
        <source>Move the custom resource to another Kustomization that depends on %1.</source>
        <translation>Sposta la risorsa personalizzata in un&apos;altra Kustomization che dipenda da %1.</translation>
    </message>
    <message>
        <source>This field must not be empty</source>
        <translation>Questo campo non può essere vuoto</translation>
    </message>
    <message>
        <source>Reset %1 of %2 to the default</source>
        <comment>undo</comment>
        <translation>Reimposta %1 di %2 al valore predefinito</translation>
    </message>
    <message>
        <source>A YAML key is not a string</source>
        <translation>Una chiave YAML non è una stringa</translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes in the disk&apos;s name</source>
        <translation>Usa lettere minuscole, cifre e trattini nel nome del disco</translation>
    </message>
    <message>
        <source>Discard the pending addition of %1</source>
        <translation>Scarta l&apos;aggiunta in sospeso di %1</translation>
    </message>
    <message>
        <source>Discard the pending removal of %1</source>
        <translation>Scarta la rimozione in sospeso di %1</translation>
    </message>
    <message>
        <source>This resource no longer needs attention.</source>
        <translation>Questa risorsa non richiede più attenzione.</translation>
    </message>
    <message>
        <source>the simulated failure caused no downtime.</source>
        <translation>il guasto simulato non ha causato interruzioni.</translation>
    </message>
    <message>
        <source>the application stayed available</source>
        <translation>l&apos;applicazione è rimasta disponibile</translation>
    </message>
    <message>
        <source>the application was unavailable for %1</source>
        <translation>l&apos;applicazione non è stata disponibile per %1</translation>
    </message>
    <message>
        <source>Failure drill: etcd is lost on every control plane, and recovered from a snapshot</source>
        <translation>Esercitazione: etcd va perso su tutti i control plane e viene ripristinato da uno snapshot</translation>
    </message>
    <message>
        <source>Failure drill: every host reboots, with new DHCP leases</source>
        <translation>Esercitazione: tutti gli host si riavviano, con nuovi lease DHCP</translation>
    </message>
    <message>
        <source>Health check: reported the simulated failure after %1.</source>
        <translation>Controllo dello stato: guasto simulato segnalato dopo %1.</translation>
    </message>
    <message>
        <source>Health check: reported no new problem during the simulated failure.</source>
        <translation>Controllo dello stato: nessun nuovo problema segnalato durante il guasto simulato.</translation>
    </message>
    <message>
        <source>Fix the error that Flux reports, then reconcile</source>
        <translation>Correggi l&apos;errore segnalato da Flux, poi riconcilia</translation>
    </message>
    <message numerus="yes">
        <source>The certificate expires in %n day(s).</source>
        <translation>
            <numerusform>Il certificato scade tra %n giorno.</numerusform>
            <numerusform>Il certificato scade tra %n giorni.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the resource&apos;s events and logs for the cause.</source>
        <translation>Cerca la causa negli eventi e nei log della risorsa.</translation>
    </message>
    <message>
        <source>Fix the problem reported for the provider first.</source>
        <translation>Risolvi prima il problema segnalato per il provider.</translation>
    </message>
    <message>
        <source>Fix the cause of the failed VM start, set the VM&apos;s HA state to disabled, and deploy. The events show why the start failed</source>
        <translation>Risolvi la causa del mancato avvio della VM, imposta il suo stato HA su disabled ed esegui il deploy. Gli eventi mostrano perché l&apos;avvio è fallito</translation>
    </message>
    <message>
        <source>Machine %1 runs without this Talos service.</source>
        <translation>La macchina %1 funziona senza questo servizio di Talos.</translation>
    </message>
    <message>
        <source>Bring the failed control plane back before another one is restarted.</source>
        <translation>Rimetti in funzione il control plane guasto prima di riavviarne un altro.</translation>
    </message>
    <message>
        <source>Kubernetes objects of the kind that cannot be listed are not shown, or are shown with their last known status.</source>
        <translation>Gli oggetti Kubernetes del tipo che non si riesce a elencare non vengono mostrati, o sono mostrati con l&apos;ultimo stato noto.</translation>
    </message>
    <message>
        <source>Fix the error that Flux reports; Flux tries again within five minutes.</source>
        <translation>Correggi l&apos;errore segnalato da Flux; Flux riprova entro cinque minuti.</translation>
    </message>
    <message>
        <source>New images of the app %1 are not deployed automatically.</source>
        <translation>Le nuove immagini dell&apos;app %1 non vengono distribuite automaticamente.</translation>
    </message>
    <message>
        <source>Pods that use the volume: %1.</source>
        <translation>Pod che usano il volume: %1.</translation>
    </message>
    <message>
        <source>Bring the machines that are down back online; do not destroy them, they hold the volume&apos;s data.</source>
        <translation>Rimetti in funzione le macchine ferme; non distruggerle, contengono i dati del volume.</translation>
    </message>
    <message>
        <source>volume last backed up %1</source>
        <translation>ultimo backup del volume: %1</translation>
    </message>
    <message>
        <source>Run the scheduled maintenance now to see which of its tasks fails. A cron job can run the maintenance while Castello is closed</source>
        <translation>Esegui ora la manutenzione pianificata per vedere quale attività fallisce. Un job di cron può eseguirla quando Castello è chiuso</translation>
    </message>
    <message>
        <source>Once the certificate has expired, the cluster rejects clients that use this kubeconfig or talosconfig; Castello itself does not need the file.</source>
        <translation>Dopo la scadenza del certificato il cluster rifiuta i client che usano questo kubeconfig o talosconfig; a Castello il file non serve.</translation>
    </message>
    <message>
        <source>Bring the machines that are down back online; otherwise Kubernetes starts the pods on other nodes after five minutes.</source>
        <translation>Rimetti in funzione le macchine ferme; altrimenti dopo cinque minuti Kubernetes avvia i pod su altri nodi.</translation>
    </message>
    <message>
        <source>the VM has the ownership tags of one of the castle&apos;s machines, but no deploy created it, as with a manual copy; to keep the VM for yourself, remove these tags</source>
        <translation>la VM ha i tag di proprietà di una macchina del castello, ma non è stata creata da un deploy, come accade con una copia manuale; per tenere la VM per te, rimuovi questi tag</translation>
    </message>
    <message>
        <source>the VM&apos;s SMBIOS UUID differs from the one in its description, as with a manual clone; to keep the VM for yourself, remove the ownership tag and the ownership line in its description</source>
        <translation>l&apos;UUID SMBIOS della VM è diverso da quello nella descrizione, come accade con un clone manuale; per tenere la VM per te, rimuovi il tag di proprietà e la riga di proprietà nella descrizione</translation>
    </message>
    <message>
        <source>the VM&apos;s ownership tag was removed. To keep the VM for yourself, also remove the ownership line from its description</source>
        <translation>il tag di proprietà della VM è stato rimosso. Per tenere la VM per te, rimuovi anche la riga di proprietà dalla descrizione</translation>
    </message>
    <message>
        <source>%1, the volume was last backed up %2; data written since then is lost</source>
        <translation>%1, l&apos;ultimo backup del volume è del %2; i dati scritti in seguito vanno persi</translation>
    </message>
    <message>
        <source>the machine was removed from the castle</source>
        <translation>la macchina è stata rimossa dal castello</translation>
    </message>
    <message>
        <source>the castle&apos;s files are pushed to the infrastructure repository, with the secrets encrypted</source>
        <translation>i file del castello vengono inviati al repository dell&apos;infrastruttura, con i segreti cifrati</translation>
    </message>
    <message>
        <source>If the VM with the volume&apos;s data is lost, delete the PVC or restore it from a backup</source>
        <translation>Se la VM con i dati del volume è persa, elimina il PVC oppure ripristinalo da un backup</translation>
    </message>
    <message>
        <source>The machine&apos;s log shows why the Talos upgrade was rolled back</source>
        <translation>Il log della macchina mostra il motivo del rollback dell&apos;aggiornamento di Talos</translation>
    </message>
    <message>
        <source>These volumes lose all data that is not in a backup: %1.</source>
        <translation>Questi volumi perdono tutti i dati che non sono in un backup: %1.</translation>
    </message>
    <message>
        <source>This computer has no record of the last deploy, so Castello cannot tell which endpoints are new.</source>
        <translation>Questo computer non ha i dati dell&apos;ultimo deploy, quindi Castello non può stabilire quali endpoint sono nuovi.</translation>
    </message>
    <message>
        <source>The applications are down while the cluster moves to another provider, until they start there.</source>
        <translation>Le applicazioni restano ferme durante lo spostamento del cluster su un altro provider, finché non ripartono lì.</translation>
    </message>
    <message>
        <source>add a CNAME record for the load balancer. Its DNS name changes with each redeploy; set elasticIps for a fixed address</source>
        <translation>aggiungi un record CNAME per il load balancer. Il suo nome DNS cambia ogni volta che viene ricreato; imposta elasticIps per un indirizzo fisso</translation>
    </message>
    <message>
        <source>the network is a VPC (%1) in one availability zone; each machine keeps its address and also gets a public one</source>
        <translation>la rete è una VPC (%1) in una zona di disponibilità; ogni macchina mantiene il suo indirizzo e ne riceve anche uno pubblico</translation>
    </message>
    <message>
        <source>the network is a VPC (%1) with a subnet in each availability zone; AWS assigns the addresses</source>
        <translation>la rete è una VPC (%1) con una subnet in ogni zona di disponibilità; gli indirizzi li assegna AWS</translation>
    </message>
    <message>
        <source>AWS sees your public address, so an access list with only private networks would lock you out; add that address, like 203.0.113.7/32</source>
        <translation>AWS vede il tuo indirizzo pubblico, quindi con una lista di accesso di sole reti private resteresti chiuso fuori; aggiungi quell’indirizzo, ad esempio 203.0.113.7/32</translation>
    </message>
    <message>
        <source>The IPv6 network %1 cannot reach a VPC that has IPv4 only</source>
        <translation>La rete IPv6 %1 non può raggiungere una VPC che ha solo IPv4</translation>
    </message>
    <message>
        <source>On AWS, Castello needs at least Talos v1.13 and version contract (config format) v1.10; use these versions or later ones</source>
        <translation>Su AWS Castello richiede almeno Talos v1.13 e il contratto di versione (formato di configurazione) v1.10; usa queste versioni o quelle successive</translation>
    </message>
    <message>
        <source>%1. This cost estimate excludes %2, whose price Castello does not know</source>
        <translation>%1. La stima dei costi esclude %2, di cui Castello non conosce il prezzo</translation>
    </message>
    <message>
        <source>volume data cannot be moved to the cloud: the NFS backup target is in your own network, so the cloud deployment has no backups. Use an S3 bucket</source>
        <translation>i dati dei volumi non si possono spostare nel cloud: la destinazione NFS dei backup è nella tua rete, quindi il deploy nel cloud non ha backup. Usa un bucket S3</translation>
    </message>
    <message>
        <source>the Git repository must be reachable from the internet</source>
        <translation>il repository Git deve essere raggiungibile da internet</translation>
    </message>
    <message>
        <source>Unchanged in the cloud deployment</source>
        <translation>Invariato nel deploy nel cloud</translation>
    </message>
    <message>
        <source>Needs your action for the cloud deployment</source>
        <translation>Richiede un tuo intervento per il deploy nel cloud</translation>
    </message>
    <message>
        <source>the VM&apos;s resource pool is %1, but the castle specifies %2</source>
        <translation>il pool di risorse della VM è %1, ma il castello indica %2</translation>
    </message>
    <message>
        <source>existing VMs (%1) keep the old value of a setting: %2. Change them in Proxmox; only new VMs get the castle&apos;s value</source>
        <translation>le VM esistenti (%1) mantengono il vecchio valore di un’impostazione: %2. Modificale in Proxmox; solo le nuove VM ricevono il valore del castello</translation>
    </message>
    <message>
        <source>This setting has no effect without a VM template</source>
        <translation>Questa impostazione non ha effetto senza un template di VM</translation>
    </message>
    <message>
        <source>The overlapping subnet is %1 (set in the file or by default), and its last address is %2. The subnet %3 is free.</source>
        <translation>La subnet che si sovrappone è %1 (impostata nel file o predefinita) e il suo ultimo indirizzo è %2. La subnet %3 è libera.</translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1” or “%2”.</source>
        <translation>Usa altri indirizzi IP nell&apos;impostazione “%1” o “%2”.</translation>
    </message>
    <message>
        <source>The load balancer pool %1 is not in any of the castle&apos;s networks</source>
        <translation>Il pool del load balancer %1 non è in nessuna delle reti del castello</translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes in the PVC&apos;s name.</source>
        <translation>Usa lettere minuscole, cifre e trattini nel nome del PVC.</translation>
    </message>
    <message>
        <source>Use letters, digits and underscores in the variable&apos;s name, and do not begin with a digit.</source>
        <translation>Usa lettere, cifre e trattini bassi nel nome della variabile, e non cominciare con una cifra.</translation>
    </message>
    <message>
        <source>Remove the variable from either the application&apos;s env or its secrets.</source>
        <translation>Rimuovi la variabile da env oppure da secrets dell&apos;applicazione.</translation>
    </message>
    <message>
        <source>Move the variable from env to secrets, where its value is the name of a key store entry.</source>
        <translation>Sposta la variabile da env a secrets, dove il suo valore è il nome di una voce dell’archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Write the amount of CPU in millicores, such as 250m.</source>
        <translation>Scrivi la quantità di CPU in millicore, per esempio 250m.</translation>
    </message>
    <message>
        <source>Use the lowercase image name %1.</source>
        <translation>Usa il nome dell&apos;immagine in minuscolo: %1.</translation>
    </message>
    <message>
        <source>Until the application&apos;s first image is published, a placeholder web server runs, and it listens only on port %1</source>
        <translation>Finché non viene pubblicata la prima immagine dell’applicazione è in esecuzione un server web segnaposto, in ascolto solo sulla porta %1</translation>
    </message>
    <message>
        <source>Until the application&apos;s first image is published, a placeholder web server runs, and it fails the health check on %1</source>
        <translation>Finché non viene pubblicata la prima immagine dell’applicazione è in esecuzione un server web segnaposto, che non supera l’health check su %1</translation>
    </message>
    <message>
        <source>Use a name of up to %1 lowercase letters, digits and dashes, starting with a letter.</source>
        <translation>Usa un nome con al massimo %1 lettere minuscole, cifre e trattini, che inizi con una lettera.</translation>
    </message>
    <message>
        <source>Write a host name, without https:// and without a path.</source>
        <translation>Scrivi un nome host, senza https:// e senza percorso.</translation>
    </message>
    <message>
        <source>When the Let&apos;s Encrypt staging certificate has been issued, set issuer to production.</source>
        <translation>Quando il certificato di staging di Let&apos;s Encrypt è stato emesso, imposta issuer su production.</translation>
    </message>
    <message>
        <source>The backup credentials must name a key store entry that starts with “backups”; store KEY-ID:SECRET in it with “castello secret set backups”</source>
        <translation>Le credenziali dei backup devono indicare una voce dell’archivio delle chiavi che inizi con “backups”; salvaci KEY-ID:SECRET con “castello secret set backups”</translation>
    </message>
    <message>
        <source>Use a name of up to %1 lowercase letters, digits and dashes.</source>
        <translation>Usa un nome con al massimo %1 lettere minuscole, cifre e trattini.</translation>
    </message>
    <message>
        <source>The chart&apos;s credentials must name a key store entry that starts with “registry”, such as registry-charts</source>
        <translation>Le credenziali del chart devono indicare una voce dell&apos;archivio delle chiavi che inizi con “registry”, come registry-charts</translation>
    </message>
    <message>
        <source>Store the secret Helm values in an encrypted Secret under apps/, and refer to that Secret in the values.</source>
        <translation>Salva i valori Helm segreti in un Secret cifrato sotto apps/ e fai riferimento a quel Secret nei valori.</translation>
    </message>
    <message>
        <source>The alert webhook must name a key store entry that starts with “alerts”; store the webhook URL in it with “castello secret set alerts”</source>
        <translation>Il webhook degli avvisi deve indicare una voce dell’archivio delle chiavi che inizi con “alerts”; salvaci l’URL del webhook con “castello secret set alerts”</translation>
    </message>
    <message>
        <source>Add the extension %1 to %2</source>
        <translation>Aggiungi l&apos;estensione %1 a %2</translation>
    </message>
    <message>
        <source>Disk images and upgrades ignore the installer image and kernel arguments that this Talos patch sets; use the keys extensions and kernelArgs</source>
        <translation>Le immagini disco e gli aggiornamenti ignorano l&apos;immagine dell&apos;installer e gli argomenti del kernel impostati da questa patch Talos; usa le chiavi extensions e kernelArgs</translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but is also inside %3; no machine uses this address yet</source>
        <translation>L&apos;indirizzo %1 è già in uso (%2), ma %3 lo comprende; nessuna macchina usa ancora questo indirizzo</translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1”.</source>
        <translation>Usa altri indirizzi IP nell&apos;impostazione “%1”.</translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1”, or correct the setting “%2”.</source>
        <translation>Usa altri indirizzi IP nell&apos;impostazione “%1”, o correggi l&apos;impostazione “%2”.</translation>
    </message>
    <message>
        <source>Store the token under another name in the key store. If you did not write this castle, do not trust it.</source>
        <translation>Salva il token con un altro nome nell&apos;archivio delle chiavi. Se non hai scritto tu questo castello, non fidarti.</translation>
    </message>
    <message>
        <source>Remove the password or token from the URL and revoke it. Store a new one with “castello secret set NAME”, and set credentials to that name.</source>
        <translation>Rimuovi la password o il token dall&apos;URL e revoca questo segreto. Salvane uno nuovo con “castello secret set NOME” e imposta credentials su quel nome.</translation>
    </message>
    <message>
        <source>Use a name of lowercase letters, digits and dashes, starting and ending with a letter or digit.</source>
        <translation>Usa un nome di lettere minuscole, cifre e trattini, che inizi e termini con una lettera o una cifra.</translation>
    </message>
    <message>
        <source>Of the two machine groups with the same id, give the one that was never deployed another id.</source>
        <translation>Dei due gruppi di macchine con lo stesso id, dai un altro id a quello di cui non è mai stato fatto il deploy.</translation>
    </message>
    <message>
        <source>Deploys still work, but they do not write the OpenTofu project.</source>
        <translation>I deploy funzionano comunque, ma non scrivono il progetto OpenTofu.</translation>
    </message>
    <message>
        <source>Label names and values can have up to 63 letters, digits, dashes, dots and underscores; a name can have a domain as its prefix.</source>
        <translation>Nomi e valori delle label possono avere fino a 63 lettere, cifre, trattini, punti e trattini bassi; un nome può avere un dominio come prefisso.</translation>
    </message>
    <message>
        <source>Each machine gets a /%1 of the pod subnet for its pods.</source>
        <translation>Ogni macchina riceve una /%1 della subnet dei pod per i suoi pod.</translation>
    </message>
    <message>
        <source>Data disks are not encrypted with the Talos config format v1.9; raise versions.contract, or turn off disk encryption</source>
        <translation>Con il formato di configurazione di Talos v1.9 i dischi dati non vengono cifrati; aumenta versions.contract, oppure disattiva la cifratura dei dischi</translation>
    </message>
    <message>
        <source>Move the setting to a Talos patch with “apiVersion: v1alpha1” and “kind: %1”, or keep an older version of the Talos config format (versions.contract).</source>
        <translation>Sposta l&apos;impostazione in una patch Talos con “apiVersion: v1alpha1” e “kind: %1”, oppure mantieni una versione precedente del formato di configurazione di Talos (versions.contract).</translation>
    </message>
    <message>
        <source>Place %1 on host %2</source>
        <translation>Colloca %1 sull&apos;host %2</translation>
    </message>
    <message>
        <source>The server&apos;s credentials must name a key store entry that starts with “registry”; store USER:PASSWORD in it with “castello secret set registry”</source>
        <translation>Le credenziali del server devono indicare una voce dell&apos;archivio delle chiavi che inizi con “registry”; salvaci UTENTE:PASSWORD con “castello secret set registry”</translation>
    </message>
    <message>
        <source>The Talos config format %1 (versions.contract) is not supported; Castello supports v1.%2 to v1.%3</source>
        <translation>Il formato di configurazione di Talos %1 (versions.contract) non è supportato; Castello supporta le versioni da v1.%2 a v1.%3</translation>
    </message>
    <message>
        <source>Talos %1 does not understand machine configs in the newer format %2 (versions.contract)</source>
        <translation>Talos %1 non supporta le machine config nel formato più recente %2 (versions.contract)</translation>
    </message>
    <message>
        <source>Longhorn is untested with this version of the Talos config format (versions.contract); v1.13 is the safe choice.</source>
        <translation>Longhorn non è stato provato con questa versione del formato di configurazione di Talos (versions.contract); la scelta sicura è v1.13.</translation>
    </message>
    <message>
        <source>To get the PVC&apos;s old data back, restore its backup</source>
        <translation>Per riavere i vecchi dati del PVC, ripristina il suo backup</translation>
    </message>
    <message>
        <source>the machine is one of %1 etcd members</source>
        <translation>la macchina è membro di etcd (membri: %1)</translation>
    </message>
    <message>
        <source>the machine has left etcd; %1 members remain</source>
        <translation>la macchina ha lasciato etcd; membri rimasti: %1</translation>
    </message>
    <message>
        <source>fetching the Git repository %1</source>
        <translation>fetch del repository Git %1</translation>
    </message>
    <message>
        <source>the Kustomization is ready</source>
        <translation>la Kustomization è pronta</translation>
    </message>
    <message>
        <source>the control plane is stable</source>
        <translation>il control plane è stabile</translation>
    </message>
    <message>
        <source>the Kubernetes API responds at %1</source>
        <translation>l&apos;API di Kubernetes risponde su %1</translation>
    </message>
    <message>
        <source>the node is Ready</source>
        <translation>il nodo è Ready</translation>
    </message>
    <message>
        <source>the machine is no longer a Kubernetes node</source>
        <translation>la macchina non è più un nodo Kubernetes</translation>
    </message>
    <message>
        <source>the node is drained</source>
        <translation>drain del nodo completato</translation>
    </message>
    <message>
        <source>the node stays cordoned, because it was cordoned manually</source>
        <translation>il nodo resta in cordon, perché il cordon è stato impostato manualmente</translation>
    </message>
    <message>
        <source>the node is schedulable</source>
        <translation>il nodo accetta pod</translation>
    </message>
    <message>
        <source>the node is schedulable again</source>
        <translation>il nodo accetta di nuovo pod</translation>
    </message>
    <message>
        <source>VM %1 is no longer the machine %2, or may not belong to this cluster, so it was not changed. Check the VM and plan again</source>
        <translation>la VM %1 non è più la macchina %2, o potrebbe non appartenere a questo cluster, quindi non è stata modificata. Controlla la VM e rifai il piano</translation>
    </message>
    <message>
        <source>the machine already has its Talos config</source>
        <translation>la macchina ha già la sua configurazione Talos</translation>
    </message>
    <message>
        <source>the machine is applying the config that an earlier run sent</source>
        <translation>la macchina sta applicando la configurazione inviata da un&apos;esecuzione precedente</translation>
    </message>
    <message>
        <source>the machine accepted its Talos config</source>
        <translation>la macchina ha accettato la configurazione Talos</translation>
    </message>
    <message>
        <source>the machine at %1 is ready for its Talos config</source>
        <translation>la macchina su %1 è pronta a ricevere la configurazione Talos</translation>
    </message>
    <message>
        <source>the machine runs Talos %1</source>
        <translation>la macchina esegue Talos %1</translation>
    </message>
    <message>
        <source>the machine will apply its new config at the next boot</source>
        <translation>la macchina applicherà la nuova configurazione al prossimo avvio</translation>
    </message>
    <message>
        <source>the machine has its new Talos config</source>
        <translation>la macchina ha la nuova configurazione Talos</translation>
    </message>
    <message>
        <source>another VM is also tagged as the machine %1</source>
        <translation>anche un&apos;altra VM ha i tag della macchina %1</translation>
    </message>
    <message>
        <source>the VM&apos;s disks must match the castle file, because adoption never changes disks (%1: found %2, expected %3); add or enlarge them manually</source>
        <translation>i dischi della VM devono corrispondere al file del castello, perché l’adozione non li modifica mai (%1: trovato %2, richiesto %3); aggiungili o ingrandiscili manualmente</translation>
    </message>
    <message>
        <source>VM %1 was tagged as the machine %2, but Castello does not recognise it as that machine</source>
        <translation>La VM %1 ha ricevuto i tag della macchina %2, ma Castello non la riconosce come quella macchina</translation>
    </message>
    <message>
        <source>To see the cause of this error, run</source>
        <translation>Per vedere la causa di questo errore, esegui</translation>
    </message>
    <message>
        <source>The VM becomes the machine %1. Its disks are not changed. These settings change:</source>
        <translation>La VM diventa la macchina %1. I suoi dischi non vengono modificati. Cambiano queste impostazioni:</translation>
    </message>
    <message>
        <source>The VM&apos;s host %1 reports that the VM is stopped.</source>
        <translation>L’host %1 della VM segnala che la VM è ferma.</translation>
    </message>
    <message>
        <source>The HA manager has fenced the VM&apos;s host %1.</source>
        <translation>L’HA manager ha fatto il fencing dell’host %1 della VM.</translation>
    </message>
    <message>
        <source>The cluster %1 is powered off and still has its data. To abandon the move to another provider, run %2, delete %3 if it exists, then run %4.</source>
        <translation>Il cluster %1 è spento e ha ancora i suoi dati. Per rinunciare allo spostamento su un altro provider, esegui %2, elimina %3 se esiste, poi esegui %4.</translation>
    </message>
    <message>
        <source>the clusters %1 and %2 both have machines, each with its own data. Destroy the cluster that you do not need, and repeat the move to another provider. To destroy %1, run %3; to destroy %2, run %4</source>
        <translation>i cluster %1 e %2 hanno entrambi delle macchine, ognuno con i propri dati. Distruggi il cluster che non ti serve e ripeti lo spostamento su un altro provider. Per distruggere %1, esegui %3; per distruggere %2, esegui %4</translation>
    </message>
    <message>
        <source>the new cluster %1 does not have the data of the PVC %2, so the remaining resources of the old cluster %3 are not destroyed. Destroy %1 (%4) and repeat the move of the cluster; or, if that data is not needed, destroy %3 (%5)</source>
        <translation>il nuovo cluster %1 non ha i dati del PVC %2, quindi le risorse rimanenti del vecchio cluster %3 non vengono distrutte. Distruggi %1 (%4) e ripeti lo spostamento del cluster; oppure, se quei dati non servono, distruggi %3 (%5)</translation>
    </message>
    <message>
        <source>the remaining resources of the old cluster %1 are not destroyed, because these Ingress hosts fail on the new cluster %2: %3. Fix them and repeat the move of the cluster. If you do not need these hosts, destroy %1 yourself (%4), then repeat the move to finish it</source>
        <translation>le risorse rimanenti del vecchio cluster %1 non vengono distrutte, perché sul nuovo cluster %2 questi host Ingress non funzionano: %3. Correggili e ripeti lo spostamento del cluster. Se questi host non ti servono, distruggi tu %1 (%4), poi ripeti lo spostamento per concluderlo</translation>
    </message>
    <message>
        <source>the cluster %1 has no machines, so there is nothing to move to another provider; run a deploy to create %2</source>
        <translation>il cluster %1 non ha macchine, quindi non c’è nulla da spostare su un altro provider; esegui un deploy per creare %2</translation>
    </message>
    <message>
        <source>the volumes of %1 cannot be moved to another provider without components.backups and an S3 bucket. Add that setting and deploy, or move with --without-data and lose the volumes</source>
        <translation>i volumi di %1 non possono essere spostati su un altro provider senza components.backups e un bucket S3. Aggiungi l’impostazione ed esegui il deploy, oppure esegui lo spostamento con --without-data, perdendo i volumi</translation>
    </message>
    <message>
        <source>the move of the cluster to another provider stopped because a step is still pending although it has run; run the move again</source>
        <translation>lo spostamento del cluster su un altro provider si è fermato perché un passaggio risulta ancora da fare pur essendo stato eseguito; ripeti lo spostamento</translation>
    </message>
    <message>
        <source>To abandon the move to another provider and restart the applications, run</source>
        <translation>Per rinunciare allo spostamento su un altro provider e riavviare le applicazioni, esegui</translation>
    </message>
    <message>
        <source>The move of the cluster to another provider is not finished; run the same command again.</source>
        <translation>Lo spostamento del cluster su un altro provider non è concluso; esegui di nuovo lo stesso comando.</translation>
    </message>
    <message>
        <source>The workload&apos;s pods are replaced according to its update strategy, usually a few at a time.</source>
        <translation>I pod del workload vengono sostituiti secondo la sua strategia di aggiornamento, di solito pochi alla volta.</translation>
    </message>
    <message>
        <source>The workload has one replica, so it may be unavailable while that pod is replaced.</source>
        <translation>Il workload ha una sola replica, quindi potrebbe non essere disponibile mentre il pod viene sostituito.</translation>
    </message>
    <message>
        <source>Change the workload&apos;s replicas from %1 to %2</source>
        <translation>Porta le repliche del workload da %1 a %2</translation>
    </message>
    <message>
        <source>Evict the node&apos;s pods, as their disruption budgets allow; pods without a controller stay</source>
        <translation>Fai l&apos;eviction dei pod del nodo, per quanto i disruption budget lo consentono; quelli senza controller restano</translation>
    </message>
    <message>
        <source>Effect on the cluster while the machine is down: %1</source>
        <translation>Effetto sul cluster mentre la macchina è ferma: %1</translation>
    </message>
    <message>
        <source>The node&apos;s pods are terminated immediately and start on other nodes, with their volumes. When the machine is back, run a deploy or uncordon it.</source>
        <translation>I pod del nodo vengono terminati subito e ripartono su altri nodi, con i loro volumi. Quando la macchina torna disponibile, esegui un deploy o togli il cordon.</translation>
    </message>
    <message>
        <source>The restart of the machine was stopped; restart it again, or deploy, to finish it.</source>
        <translation>Il riavvio della macchina è stato interrotto; per concluderlo riavviala di nuovo, o fai il deploy.</translation>
    </message>
    <message>
        <source>To remove dead etcd members and create the missing machines, run a deploy</source>
        <translation>Per rimuovere i membri guasti di etcd e creare le macchine mancanti, esegui il deploy</translation>
    </message>
    <message>
        <source>Create the machines with a deploy, then run the etcd recovery again</source>
        <translation>Crea le macchine con un deploy, poi ripeti il ripristino di etcd</translation>
    </message>
    <message>
        <source>the cluster %1 is destroyed</source>
        <translation>il cluster %1 è distrutto</translation>
    </message>
    <message>
        <source>Add my age key to the castle&apos;s operators</source>
        <translation>Aggiungi la mia chiave age agli operatori</translation>
    </message>
    <message>
        <source>changes to be pushed to %1: %2</source>
        <translation>modifiche da inviare con un push (%1): %2</translation>
    </message>
    <message>
        <source>If the secrets belong to this castle, change their recipients with sops, or run this command while the cluster is up</source>
        <translation>Se sono di questo castello, cambia i destinatari con sops, oppure esegui questo comando mentre il cluster è attivo</translation>
    </message>
    <message>
        <source>%1; the castle&apos;s files are stored in the Git repository %2</source>
        <translation>%1; i file del castello sono salvati nel repository Git %2</translation>
    </message>
    <message>
        <source>%1; the castle&apos;s files are not stored in Git: %2</source>
        <translation>%1; i file del castello non sono salvati in Git: %2</translation>
    </message>
    <message>
        <source>the machine is prepared for the upgrade to %1</source>
        <translation>la macchina è pronta per l&apos;aggiornamento a %1</translation>
    </message>
    <message>
        <source>the Kubernetes component is ready and runs version %1</source>
        <translation>il componente di Kubernetes è pronto ed esegue la versione %1</translation>
    </message>
    <message numerus="yes">
        <source>%n Kubernetes object(s) applied</source>
        <translation>
            <numerusform>%n oggetto Kubernetes applicato</numerusform>
            <numerusform>%n oggetti Kubernetes applicati</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the cause of this error and deploy again. To find the cause, run</source>
        <translation>Risolvi la causa di questo errore e ripeti il deploy. Per trovarla, esegui</translation>
    </message>
    <message>
        <source>the machine is up to date</source>
        <translation>la macchina è aggiornata</translation>
    </message>
    <message>
        <source>the machine has no Longhorn disk</source>
        <translation>la macchina non ha un disco Longhorn</translation>
    </message>
    <message>
        <source>according to the file %2, the volume of the PVC %1 is in use in another cluster of this castle, and two clusters would mix up its backups. If that cluster has been destroyed, delete that file. If it is still running, delete %3: a deploy then starts with empty volumes, and a move of the cluster to another provider transfers the data</source>
        <translation>secondo il file %2, il volume del PVC %1 è in uso in un altro cluster di questo castello, e due cluster ne mescolerebbero i backup. Se quel cluster è stato distrutto, elimina quel file. Se è ancora in esecuzione, elimina %3: così un deploy parte da volumi vuoti e uno spostamento del cluster su un altro provider trasferisce i dati</translation>
    </message>
    <message>
        <source>the backup target is available</source>
        <translation>la destinazione dei backup è disponibile</translation>
    </message>
    <message>
        <source>the volume already exists</source>
        <translation>il volume esiste già</translation>
    </message>
    <message>
        <source>the cloud location of this plan is %1</source>
        <translation>la posizione cloud di questo piano è %1</translation>
    </message>
    <message>
        <source>the machines were destroyed, but the cluster&apos;s resources that are listed above still exist.</source>
        <translation>le macchine sono state distrutte, ma le risorse del cluster elencate sopra esistono ancora.</translation>
    </message>
    <message>
        <source>Point the DNS record of %1 at your tunnel.</source>
        <translation>Fai puntare il record DNS di %1 al tuo tunnel.</translation>
    </message>
    <message>
        <source>Your age key is stored in %1.</source>
        <translation>La tua chiave age è salvata in: %1.</translation>
    </message>
    <message>
        <source>Age key backup</source>
        <translation>Backup chiave age</translation>
    </message>
    <message>
        <source>The backup of your age key was verified on %1. It is in the file %2</source>
        <translation>Il backup della tua chiave age è stato verificato il %1. Si trova nel file %2</translation>
    </message>
    <message>
        <source>AWS cannot find the resource for the operation %1: it was deleted, or is too new to be visible. Plan again in a minute.</source>
        <translation>AWS non trova la risorsa per l’operazione %1: è stata eliminata, oppure è troppo recente per essere visibile. Rifai il piano tra un minuto.</translation>
    </message>
    <message>
        <source>This AWS account is not enabled for the operation %1 in %2; enable it in the AWS console.</source>
        <translation>Questo account AWS non è abilitato per l’operazione %1 in %2; abilitalo nella console di AWS.</translation>
    </message>
    <message>
        <source>the AWS resource is deleted</source>
        <translation>la risorsa AWS è stata eliminata</translation>
    </message>
    <message>
        <source>Proxmox task %1 %2</source>
        <translation>task di Proxmox %1 %2</translation>
    </message>
    <message>
        <source>volume %1 on %2</source>
        <translation>volume %1 su %2</translation>
    </message>
    <message>
        <source>available names: %1</source>
        <translation>nomi disponibili: %1</translation>
    </message>
    <message>
        <source>free a PCI or USB device first, add one to the resource mapping, or place the machine on another host</source>
        <translation>libera prima un dispositivo PCI o USB, aggiungine uno alla mappatura delle risorse o metti la macchina su un altro host</translation>
    </message>
    <message>
        <source>The privileges of the user %1 are not changed, and its token cannot have a privilege that the user lacks. A token of a user dedicated to Castello, such as castello@pve!app, has every privilege granted to it</source>
        <translation>I privilegi dell&apos;utente %1 non vengono modificati, e il suo token non può avere un privilegio che manca all&apos;utente. Un token di un utente dedicato a Castello, come castello@pve!app, ha tutti i privilegi che gli vengono concessi</translation>
    </message>
    <message>
        <source>granting privileges on the required Proxmox permission path would replace those that %1 inherits from a parent path; use a token of a user dedicated to Castello, such as castello@pve!app</source>
        <translation>concedere privilegi sul percorso dei permessi di Proxmox richiesto sostituirebbe quelli che %1 eredita da un percorso superiore; usa un token di un utente dedicato a Castello, come castello@pve!app</translation>
    </message>
    <message>
        <source>with this clock difference, certificates would be rejected as not yet valid or expired. Synchronize both clocks: run “timedatectl set-ntp true” on this computer, and “chronyc tracking” on the host to see its offset</source>
        <translation>con questa differenza tra gli orologi, i certificati verrebbero rifiutati come non ancora validi o scaduti. Sincronizza i due orologi: esegui “timedatectl set-ntp true” su questo computer, e “chronyc tracking” sull&apos;host per vederne lo scarto</translation>
    </message>
    <message>
        <source>importing a disk image is faster than installing from the ISO; allow it with “pvesm set %1 --content %2”</source>
        <translation>importare un&apos;immagine disco è più rapido che installare dalla ISO; consentilo con “pvesm set %1 --content %2”</translation>
    </message>
    <message>
        <source>importing a disk image is faster than installing from the ISO, and needs Proxmox VE 8.4 or later</source>
        <translation>importare un&apos;immagine disco è più rapido che installare dalla ISO, e richiede Proxmox VE 8.4 o successivo</translation>
    </message>
    <message>
        <source>provider %1 does not let the token set these tags: %2</source>
        <translation>il provider %1 non permette al token di impostare questi tag: %2</translation>
    </message>
    <message>
        <source>create a template from a Talos disk image (nocloud) with a cloud-init drive, correct the template&apos;s name, or remove the template setting so that Castello downloads an image</source>
        <translation>crea un template da un’immagine disco di Talos (nocloud) con un’unità cloud-init, correggi il nome del template, oppure rimuovi l’impostazione template, così Castello scarica un’immagine</translation>
    </message>
    <message>
        <source>%1 is still off because its migration failed. A deploy that does not migrate it starts it on its current host</source>
        <translation>%1 è ancora spenta perché la sua migrazione non è riuscita. Un deploy che non la migra la avvia sull&apos;host attuale</translation>
    </message>
    <message>
        <source>VM %1 is no longer the machine %2, or Castello cannot confirm that it belongs to this castle, so the VM was not changed. Check it in Proxmox and plan again</source>
        <translation>la VM %1 non è più la macchina %2, oppure Castello non può confermare che appartenga a questo castello, quindi la VM non è stata modificata. Controllala in Proxmox e rifai il piano</translation>
    </message>
    <message>
        <source>this field has no value</source>
        <translation>questo campo non ha un valore</translation>
    </message>
    <message>
        <source>creating the Talos secrets</source>
        <translation>creazione dei segreti Talos</translation>
    </message>
    <message>
        <source>The import of the cluster was stopped</source>
        <translation>L’importazione del cluster è stata interrotta</translation>
    </message>
    <message>
        <source>Move %1 in the diagram</source>
        <comment>undo</comment>
        <translation>Sposta %1 nel diagramma</translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln item(s) in the diagram</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Sposta %Ln elemento nel diagramma</numerusform>
            <numerusform>Sposta %Ln elementi nel diagramma</numerusform>
        </translation>
    </message>
    <message>
        <source>connected in the diagram by an arrow to %1</source>
        <translation>collegato nel diagramma da una freccia a %1</translation>
    </message>
    <message>
        <source>--for accepts only “tofu” (OpenTofu)</source>
        <translation>--for accetta solo “tofu” (OpenTofu)</translation>
    </message>
    <message>
        <source>use --to to specify the destination, which must be one of the castle&apos;s providers</source>
        <translation>indica con --to la destinazione, che deve essere uno dei provider del castello</translation>
    </message>
    <message>
        <source>Backed up the PVC %1; the backup&apos;s name is %2.</source>
        <translation>Backup del PVC %1 eseguito; il nome del backup è %2.</translation>
    </message>
    <message numerus="yes">
        <source>The first “tofu apply” imports %n existing machine(s).</source>
        <translation>
            <numerusform>Il primo “tofu apply” importa %n macchina esistente.</numerusform>
            <numerusform>Il primo “tofu apply” importa %n macchine esistenti.</numerusform>
        </translation>
    </message>
    <message>
        <source>Value of the secret %1 (not shown):</source>
        <translation>Valore del segreto %1 (non mostrato):</translation>
    </message>
    <message>
        <source>Stored the secret in %1 as “%2”.</source>
        <translation>Segreto “%2” salvato; archivio: %1.</translation>
    </message>
    <message>
        <source>Removed the secret “%1” from %2.</source>
        <translation>Segreto “%1” rimosso; archivio: %2.</translation>
    </message>
    <message>
        <source>Saved the client configuration to %1, readable only by you.</source>
        <translation>Configurazione del client salvata in %1, leggibile solo da te.</translation>
    </message>
    <message>
        <source>This setting of the simulated AWS applies until you run “castello lab reset”.</source>
        <translation>Questa impostazione dell&apos;AWS simulato vale finché non esegui “castello lab reset”.</translation>
    </message>
    <message>
        <source>The simulated host %1 is powered off and will stay off.</source>
        <translation>L&apos;host simulato %1 è spento e resterà spento.</translation>
    </message>
    <message numerus="yes">
        <source>The simulated host %1 is powered off; it will start again in %n second(s).</source>
        <translation>
            <numerusform>L&apos;host simulato %1 è spento; si riaccenderà tra %n secondo.</numerusform>
            <numerusform>L&apos;host simulato %1 è spento; si riaccenderà tra %n secondi.</numerusform>
        </translation>
    </message>
    <message>
        <source>1 of 3: back up the old cluster %1, and switch its machines off</source>
        <translation>1 di 3: eseguire il backup del vecchio cluster %1 e spegnere le sue macchine</translation>
    </message>
    <message>
        <source>1 of 3: switch the machines of the old cluster %1 off</source>
        <translation>1 di 3: spegnere le macchine del vecchio cluster %1</translation>
    </message>
    <message>
        <source>2 of 3: deploy the new cluster %1, and restore the backups</source>
        <translation>2 di 3: eseguire il deploy del nuovo cluster %1 e ripristinare i backup</translation>
    </message>
    <message>
        <source>2 of 3: deploy the new cluster %1</source>
        <translation>2 di 3: eseguire il deploy del nuovo cluster %1</translation>
    </message>
    <message>
        <source>Done: the cluster was moved to the other provider, and now runs under the name %1.</source>
        <translation>Fatto: il cluster è stato spostato sull&apos;altro provider e ora è in esecuzione con il nome %1.</translation>
    </message>
    <message>
        <source>All maintenance tasks that were due succeeded.</source>
        <translation>Tutte le attività di manutenzione previste sono riuscite.</translation>
    </message>
    <message>
        <source>Migrate the VM of worker-2 to host2</source>
        <translation>Migra la VM di worker-2 su host2</translation>
    </message>
    <message>
        <source>Move the cluster and data to another provider</source>
        <translation>Sposta cluster e dati su un altro provider</translation>
    </message>
    <message>
        <source>The cluster has moved to the other provider.</source>
        <translation>Il cluster è stato spostato sull&apos;altro provider.</translation>
    </message>
    <message>
        <source>The cluster matches the Git repository.</source>
        <translation>Il cluster corrisponde al repository Git.</translation>
    </message>
    <message>
        <source>The cluster differs from the Git repository.</source>
        <translation>Il cluster differisce dal repository Git.</translation>
    </message>
    <message>
        <source>The status was shown. Problems in the status do not change the exit code.</source>
        <translation>Lo stato è stato mostrato. I problemi nello stato non cambiano il codice di uscita.</translation>
    </message>
    <message>
        <source>Set up Proxmox VE and AWS</source>
        <translation>Configurare Proxmox VE e AWS</translation>
    </message>
    <message>
        <source>The checks of the provider found no error.</source>
        <translation>I controlli del provider non hanno trovato errori.</translation>
    </message>
    <message>
        <source>A check of the provider failed.</source>
        <translation>Un controllo del provider non è riuscito.</translation>
    </message>
    <message>
        <source>Deploy your castle in the simulated lab, 60 times faster than real time</source>
        <translation>Esegui il deploy del tuo castello nel laboratorio simulato, 60 volte più veloce del tempo reale</translation>
    </message>
    <message>
        <source>Show the changes that are not deployed yet</source>
        <translation>Mostra le modifiche di cui non è ancora stato eseguito il deploy</translation>
    </message>
    <message>
        <source>The plan could not be computed.</source>
        <translation>Non è stato possibile calcolare il piano.</translation>
    </message>
    <message>
        <source>resource that was not deleted: %1</source>
        <translation>risorsa non eliminata: %1</translation>
    </message>
    <message>
        <source>Estimated time on a new cluster from the start of Flux until each of these applications responds:</source>
        <translation>Tempo stimato su un nuovo cluster dall’avvio di Flux alla risposta di ciascuna di queste applicazioni:</translation>
    </message>
    <message>
        <source>%1, after its dependencies %2</source>
        <translation>%1, dopo le sue dipendenze %2</translation>
    </message>
    <message numerus="yes">
        <source>Add --all to list %n more pod(s).</source>
        <translation>
            <numerusform>Aggiungi --all per elencare %n altro pod.</numerusform>
            <numerusform>Aggiungi --all per elencare altri %n pod.</numerusform>
        </translation>
    </message>
    <message>
        <source>the VM ID is shown when the run has ended</source>
        <translation>l’ID della VM è mostrato al termine dell’esecuzione</translation>
    </message>
    <message numerus="yes">
        <source>%n in this castle</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n in questo castello</numerusform>
            <numerusform>%n in questo castello</numerusform>
        </translation>
    </message>
    <message>
        <source>version %1 is available</source>
        <translation>la versione %1 è disponibile</translation>
    </message>
    <message>
        <source>production issuer</source>
        <comment>issuer of certificates</comment>
        <translation>issuer produzione</translation>
    </message>
    <message>
        <source>staging issuer</source>
        <comment>issuer of certificates</comment>
        <translation>issuer staging</translation>
    </message>
    <message>
        <source>contents not read yet</source>
        <translation>contenuto non ancora letto</translation>
    </message>
    <message>
        <source>secrets are created once, and stored encrypted next to the castle file</source>
        <translation>i segreti sono creati una sola volta e salvati cifrati accanto al file del castello</translation>
    </message>
    <message>
        <source>etcd is bootstrapped once, on machine %1</source>
        <translation>bootstrap di etcd eseguito una sola volta, sulla macchina %1</translation>
    </message>
    <message>
        <source>&amp;Change the castle anyway</source>
        <translation>&amp;Cambia comunque il castello</translation>
    </message>
    <message>
        <source>Create the machine with %1 vCPU and %2 of memory</source>
        <translation>Crea la macchina con %1 vCPU e %2 di memoria</translation>
    </message>
    <message>
        <source>Will be deleted: %1</source>
        <translation>Da eliminare: %1</translation>
    </message>
    <message>
        <source>Closes the review, and shows the changes of %1 in the Code view</source>
        <translation>Chiude la revisione e mostra le modifiche di %1 nella vista Codice</translation>
    </message>
    <message>
        <source>AWS CLI profile, instead of keys</source>
        <translation>Profilo della CLI di AWS, al posto delle chiavi</translation>
    </message>
    <message>
        <source>The AWS credentials are valid, the quota is sufficient and the dry runs pass. Creating a load balancer has no dry run, and was not checked.</source>
        <translation>Le credenziali AWS sono valide, la quota è sufficiente e i dry run sono riusciti. La creazione di un load balancer non ha un dry run e non è stata verificata.</translation>
    </message>
    <message>
        <source>Delete these Talos images? Type yes:</source>
        <translation>Eliminare queste immagini Talos? Scrivi yes:</translation>
    </message>
    <message>
        <source>Download the missing Talos image from the URL above, then upload that exact file to the hosts with this command</source>
        <translation>Scarica l&apos;immagine Talos mancante dall&apos;URL qui sopra, poi carica proprio quel file sugli host con questo comando</translation>
    </message>
    <message>
        <source>No Talos image is missing.</source>
        <translation>Non manca nessuna immagine Talos.</translation>
    </message>
    <message>
        <source>Other Talos images are still missing; run this command again without a file to list them.</source>
        <translation>Mancano ancora altre immagini Talos; ripeti questo comando senza file per elencarle.</translation>
    </message>
    <message>
        <source>Listing the images on the hosts…</source>
        <translation>Lettura delle immagini sugli host…</translation>
    </message>
    <message>
        <source>not used by this castle</source>
        <translation>non usata da questo castello</translation>
    </message>
    <message>
        <source>All steps are done, but verification of the result failed.</source>
        <translation>Tutti i passi sono stati eseguiti, ma la verifica del risultato non è riuscita.</translation>
    </message>
    <message>
        <source>Review the new plan and run it: it shows what differs from the castle.</source>
        <translation>Controlla il nuovo piano ed eseguilo: mostra che cosa è diverso dal castello.</translation>
    </message>
    <message>
        <source>Resume continues the deploy from where it stopped; Destroy removes the existing resources.</source>
        <translation>Riprendi fa proseguire il deploy da dove si è fermato; Distruggi elimina le risorse esistenti.</translation>
    </message>
    <message>
        <source>Resume continues the run from where it stopped.</source>
        <translation>Riprendi fa proseguire l&apos;esecuzione da dove si è fermata.</translation>
    </message>
    <message>
        <source>Make sure the provider is reachable, then Retry: the run continues from where it stopped.</source>
        <translation>Assicurati che il provider sia raggiungibile, poi Riprova: l&apos;esecuzione prosegue da dove si è fermata.</translation>
    </message>
    <message>
        <source>Fix the cause, then Retry: the run continues from where it stopped, and repeats nothing.</source>
        <translation>Risolvi la causa, poi Riprova: l&apos;esecuzione prosegue da dove si è fermata e non ripete nulla.</translation>
    </message>
    <message>
        <source>Retry starts the simulated lab again. The lab is then empty, so everything is created again.</source>
        <translation>Riprova riavvia il lab simulato. Il lab sarà vuoto, quindi tutto viene creato da capo.</translation>
    </message>
    <message>
        <source>The generated files are in %1. Their secrets are those of the simulated lab.</source>
        <translation>I file generati sono in %1. I loro segreti sono quelli del laboratorio simulato.</translation>
    </message>
    <message>
        <source>The generated files are in %1. Those with secrets are encrypted with SOPS.</source>
        <translation>I file generati sono in %1. Quelli con segreti sono cifrati con SOPS.</translation>
    </message>
    <message>
        <source>Moving cluster %1 to another provider, stage %2 of 3: %3</source>
        <translation>Spostamento del cluster %1 su un altro provider, fase %2 di 3: %3</translation>
    </message>
    <message>
        <source>The move of the cluster to another provider did not finish. Start it again to continue.</source>
        <translation>Lo spostamento del cluster su un altro provider non è terminato. Avvialo di nuovo per continuare.</translation>
    </message>
    <message>
        <source>The cluster now runs on the new provider, under the name %1. Choose that provider as the target in the top bar to see it.</source>
        <translation>Il cluster ora è in esecuzione sul nuovo provider, con il nome %1. Per vederlo, scegli quel provider come destinazione nella barra superiore.</translation>
    </message>
    <message>
        <source>Enter the name of the key store entry.</source>
        <translation>Inserisci il nome della voce nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>The PVC has a backup, but is not yet in the list of volumes that a redeploy restores.</source>
        <translation>Il PVC ha un backup, ma non è ancora nell’elenco dei volumi che un nuovo deploy ripristina.</translation>
    </message>
    <message>
        <source>No service stays reachable</source>
        <translation>Nessun servizio resta raggiungibile</translation>
    </message>
    <message>
        <source>Castello derives each machine&apos;s IPv6 address from its IPv4 address. Give the group another range, or give your router another IPv6 address.</source>
        <translation>Castello ricava l&apos;indirizzo IPv6 di ogni macchina dal suo indirizzo IPv4. Assegna al gruppo un altro intervallo, o al router un altro indirizzo IPv6.</translation>
    </message>
    <message>
        <source>unless a firewall is responding for that address, free it or choose other addresses</source>
        <translation>a meno che sia un firewall a rispondere per quell’indirizzo, liberalo o scegli altri indirizzi</translation>
    </message>
    <message>
        <source>%1 cannot be written, so the generated files cannot be compared with this deploy later</source>
        <translation>impossibile scrivere %1, quindi i file generati non potranno essere confrontati con questo deploy</translation>
    </message>
    <message>
        <source>locked by Proxmox (%1)</source>
        <translation>bloccata da Proxmox (%1)</translation>
    </message>
    <message>
        <source>One castle for both providers</source>
        <translation>Un castello, due provider</translation>
    </message>
    <message>
        <source>no zone redundancy</source>
        <translation>non tollera guasti di zona</translation>
    </message>
    <message>
        <source>no host redundancy</source>
        <translation>non tollera guasti di host</translation>
    </message>
    <message>
        <source>keep %1 backups</source>
        <translation>conserva %1 backup</translation>
    </message>
    <message numerus="yes">
        <source>ready about %n min after Flux is installed</source>
        <translation>
            <numerusform>pronta circa %n min dopo Flux</numerusform>
            <numerusform>pronta circa %n min dopo Flux</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster %1 does not expire until %2, so it was not destroyed</source>
        <translation>Il cluster %1 scade solo il %2, quindi non è stato distrutto</translation>
    </message>
    <message>
        <source>  the cluster&apos;s lifetime (metadata.lifetime) ends on %1</source>
        <translation>  la durata del cluster (metadata.lifetime) termina il %1</translation>
    </message>
    <message>
        <source>no VM yet; it will get the %1 %2 if that is free</source>
        <translation>ancora nessuna VM; avrà il %1 %2 se è libero</translation>
    </message>
    <message>
        <source>Cras&amp;h a machine</source>
        <translation>Simula un cras&amp;h</translation>
    </message>
    <message>
        <source>F&amp;ill a machine&apos;s disk</source>
        <translation>Ri&amp;empi il disco</translation>
    </message>
    <message>
        <source>Give &amp;machines new DHCP leases</source>
        <translation>Ca&amp;mbia gli IP via DHCP</translation>
    </message>
    <message>
        <source>Castello no longer generates these files, and did not delete them: %1.</source>
        <translation>Castello non genera più questi file e non li ha eliminati: %1.</translation>
    </message>
    <message>
        <source>Longhorn keeps the same number of replicas; volumes in the cloud start empty unless you transfer their data from the on-premises cluster</source>
        <translation>Longhorn mantiene lo stesso numero di repliche; nel cloud i volumi partono vuoti, a meno che tu non trasferisca i loro dati dal cluster su Proxmox</translation>
    </message>
    <message>
        <source>the on-premises cluster and its cloud deployment use the same backup bucket; the command “move” transfers the volume data</source>
        <translation>il cluster su Proxmox e il suo deploy nel cloud usano lo stesso bucket di backup; il comando “move” trasferisce i dati dei volumi</translation>
    </message>
    <message>
        <source>the command “move” transfers the volume data between the on-premises cluster and its cloud deployment, if the S3 endpoint %1 is reachable from the internet</source>
        <translation>il comando “move” trasferisce i dati dei volumi tra il cluster su Proxmox e il suo deploy nel cloud, se l’endpoint S3 %1 è raggiungibile da internet</translation>
    </message>
    <message>
        <source>the cloud deployment uses the path %1, and its own folders named %2, in the same Git repository as the on-premises cluster</source>
        <translation>il deploy nel cloud usa il percorso %1 e cartelle proprie di nome %2, nello stesso repository Git del cluster su Proxmox</translation>
    </message>
    <message>
        <source>Adapted by Castello for the cloud deployment</source>
        <translation>Adattato da Castello per il deploy nel cloud</translation>
    </message>
    <message>
        <source>A cluster cannot have machines both on your own hosts and in a cloud. Keep all groups on your hosts; “--provider %1” deploys a separate copy of the cluster in the cloud.</source>
        <translation>Un cluster non può avere macchine sia sui tuoi host sia in un cloud. Tieni tutti i gruppi sui tuoi host; “--provider %1” distribuisce una copia separata del cluster nel cloud.</translation>
    </message>
    <message>
        <source>Run the generate command, and add the patches that it writes to the Kustomization “apps” in %1.</source>
        <translation>Esegui il comando generate e aggiungi le patch che scrive alla Kustomization “apps” in %1.</translation>
    </message>
    <message>
        <source>the data of this castle&apos;s volumes is stored in another cluster, according to %1, and this deploy creates a second cluster. Choose the target with --provider, or transfer the data to the other provider with the move command</source>
        <translation>secondo %1, i dati dei volumi di questo castello si trovano in un altro cluster, e questo deploy ne crea un secondo. Scegli la destinazione con --provider, oppure trasferisci i dati all&apos;altro provider con il comando move</translation>
    </message>
    <message>
        <source>the template %1 on %2 has the wrong disks: %3</source>
        <translation>il template %1 su %2 ha i dischi sbagliati: %3</translation>
    </message>
    <message>
        <source>An AWS region where the same castle can be deployed, in addition to your own hosts or instead of them.</source>
        <translation>Una regione AWS in cui distribuire lo stesso castello, in aggiunta ai tuoi host o al loro posto.</translation>
    </message>
    <message>
        <source>Point the DNS records of your applications back to the on-premises cluster.</source>
        <translation>Fai puntare di nuovo i record DNS delle tue applicazioni al cluster on-premises.</translation>
    </message>
    <message>
        <source>A failure drill can start only when everything is up. See Health for the components that are down.</source>
        <translation>Un&apos;esercitazione può iniziare solo quando tutto è attivo. Controlla in Stato quali componenti non lo sono.</translation>
    </message>
    <message>
        <source>%1 of %2 were up at the worst point; degraded for %3.</source>
        <translation>attivi nel momento peggiore: %1 su %2; a capacità ridotta per %3.</translation>
    </message>
    <message>
        <source>%1, quorum</source>
        <translation>%1, quorum</translation>
    </message>
    <message numerus="yes">
        <source>Flux reconciles %n Kustomization(s)</source>
        <translation>
            <numerusform>Flux riconcilia %n Kustomization</numerusform>
            <numerusform>Flux riconcilia %n Kustomization</numerusform>
        </translation>
    </message>
    <message>
        <source>Apps</source>
        <translation>App</translation>
    </message>
    <message>
        <source>Charts</source>
        <comment>Helm</comment>
        <translation>Chart</translation>
    </message>
    <message>
        <source>Metrics</source>
        <comment>palette</comment>
        <translation>Metriche</translation>
    </message>
    <message>
        <source>%1 of %2 failed</source>
        <comment>machines of a group</comment>
        <translation>%1 su %2 in errore</translation>
    </message>
    <message>
        <source>Longhorn disk: %L1 % used</source>
        <translation>Disco Longhorn: %L1 % in uso</translation>
    </message>
    <message>
        <source>Failure drill: power cut on %1, for %2 of lab time</source>
        <translation>Esercitazione: %1 senza corrente, per %2 di tempo del lab</translation>
    </message>
    <message>
        <source>Failure drill: crash of %1, for %2 of lab time</source>
        <translation>Esercitazione: crash di %1, per %2 di tempo del lab</translation>
    </message>
    <message>
        <source>Failure drill: full system disk on %1, for %2 of lab time</source>
        <translation>Esercitazione: disco di sistema pieno su %1, per %2 di tempo del lab</translation>
    </message>
    <message>
        <source>No values are set, so the chart uses its defaults.</source>
        <translation>Nessun valore è impostato, quindi il chart usa quelli predefiniti.</translation>
    </message>
    <message>
        <source>Values that are set: %1</source>
        <translation>Valori impostati: %1</translation>
    </message>
    <message>
        <source>%1 applies. Tab indents; to leave the editor, press Escape, then Tab.</source>
        <translation>%1 applica. Tab indenta; per uscire dall&apos;editor premi Esc, poi Tab.</translation>
    </message>
    <message>
        <source># For example:</source>
        <translation># Per esempio:</translation>
    </message>
    <message>
        <source>The lab does not create the volumes of Helm charts: %1.</source>
        <translation>Il lab non crea i volumi dei chart Helm: %1.</translation>
    </message>
    <message>
        <source>power,outage,crash</source>
        <comment>search words</comment>
        <translation>corrente,blackout,guasto,crash</translation>
    </message>
    <message>
        <source>Bring the machines that are down back online, or mark them as out of service. A pod with a ReadWriteOnce volume does not move by itself.</source>
        <translation>Riattiva le macchine ferme, oppure segnale come fuori servizio. Un pod con un volume ReadWriteOnce non si sposta da solo.</translation>
    </message>
    <message numerus="yes">
        <source>None; %n node(s) will be deleted</source>
        <translation>
            <numerusform>Nessuno; %n nodo verrà eliminato</numerusform>
            <numerusform>Nessuno; %n nodi verranno eliminati</numerusform>
        </translation>
    </message>
    <message>
        <source>No backup yet: %1</source>
        <translation>Ancora senza backup: %1</translation>
    </message>
    <message>
        <source>Add a machine to %1</source>
        <translation>Aggiungi una macchina a %1</translation>
    </message>
    <message>
        <source>changed,changed files,changes,diff,yaml,generated</source>
        <comment>search words</comment>
        <translation>modifiche,modificati,file modificati,differenze,diff,yaml,generati</translation>
    </message>
    <message>
        <source>remove</source>
        <comment>search words</comment>
        <translation>rimuovi</translation>
    </message>
    <message>
        <source>the newest data of volume %1 was on %2, for which no VM was found. Longhorn continues with the older replica on %3</source>
        <translation>i dati più recenti del volume %1 erano su %2, per cui non è stata trovata alcuna VM. Longhorn continua con la replica più vecchia su %3</translation>
    </message>
    <message>
        <source>running, API is down</source>
        <translation>in esecuzione, API ferma</translation>
    </message>
</context>
<context>
    <name>castello::TextPanel</name>
    <message>
        <source>Text of the castle</source>
        <translation>Testo del castello</translation>
    </message>
    <message>
        <source>The drawing shows the last readable version. Line %1: %2</source>
        <translation>Il disegno mostra l&apos;ultima versione leggibile. Riga %1: %2</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation>Riga %1, colonna %2</translation>
    </message>
    <message>
        <source>Tab indents. To leave the editor, press Escape, then Tab.</source>
        <translation>Tab indenta il testo. Per uscire dall&apos;editor premi Esc, poi Tab.</translation>
    </message>
</context>
<context>
    <name>castello::ThemeCommands</name>
    <message>
        <source>&amp;System theme</source>
        <translation>Tema del &amp;sistema</translation>
    </message>
    <message>
        <source>&amp;Light theme</source>
        <translation>Tema &amp;chiaro</translation>
    </message>
    <message>
        <source>&amp;Dark theme</source>
        <translation>Tema sc&amp;uro</translation>
    </message>
    <message>
        <source>Follows the system&apos;s light or dark theme</source>
        <translation>Segue il tema chiaro o scuro del sistema</translation>
    </message>
    <message>
        <source>Dark text on a light background</source>
        <translation>Testo scuro su sfondo chiaro</translation>
    </message>
    <message>
        <source>Light text on a dark background</source>
        <translation>Testo chiaro su sfondo scuro</translation>
    </message>
</context>
<context>
    <name>castello::Tls</name>
    <message>
        <source>The private key cannot be read; give an unencrypted PEM key (RSA, EC or Ed25519).</source>
        <translation>Impossibile leggere la chiave privata; indica una chiave PEM non cifrata (RSA, EC o Ed25519).</translation>
    </message>
    <message>
        <source>The check of %1 was cancelled.</source>
        <translation>Il controllo di %1 è stato annullato.</translation>
    </message>
    <message>
        <source>The certificate cannot be read; provide it in PEM format.</source>
        <translation>Impossibile leggere il certificato; forniscilo in formato PEM.</translation>
    </message>
</context>
<context>
    <name>castello::TofuCommand</name>
    <message>
        <source>Folder of the OpenTofu project</source>
        <translation>Cartella del progetto OpenTofu</translation>
    </message>
    <message>
        <source>E&amp;xport as OpenTofu project…</source>
        <translation>Esporta come progetto OpenTo&amp;fu…</translation>
    </message>
    <message>
        <source>Writes the castle as Terraform code that imports the existing VMs</source>
        <translation>Scrive il castello come codice Terraform che importa le VM esistenti</translation>
    </message>
    <message>
        <source>Querying the existing VMs for the OpenTofu project…</source>
        <translation>Ricerca delle VM esistenti per il progetto OpenTofu…</translation>
    </message>
    <message>
        <source>The OpenTofu project is in %1. Start with its README.md.</source>
        <translation>Il progetto OpenTofu è in %1. Comincia dal suo README.md.</translation>
    </message>
    <message>
        <source>The project targets the simulated lab: in its folder, run “tofu init”, then “castello lab exec -- tofu plan”.</source>
        <translation>Il progetto è per il lab simulato: nella sua cartella esegui “tofu init”, poi “castello lab exec -- tofu plan”.</translation>
    </message>
    <message>
        <source>These files were changed by hand and were not replaced: %1.</source>
        <translation>Questi file sono stati modificati a mano e non sono stati sostituiti: %1.</translation>
    </message>
</context>
<context>
    <name>castello::TopBar</name>
    <message>
        <source>Export</source>
        <translation>Esporta</translation>
    </message>
    <message>
        <source>Top bar</source>
        <translation>Barra superiore</translation>
    </message>
    <message>
        <source>Search…</source>
        <translation>Cerca…</translation>
    </message>
    <message>
        <source>Main menu</source>
        <translation>Menu principale</translation>
    </message>
    <message>
        <source>Main menu (F10)</source>
        <translation>Menu principale (F10)</translation>
    </message>
    <message>
        <source>Planning…</source>
        <translation>Pianificazione in corso…</translation>
    </message>
    <message numerus="yes">
        <source>%n pending change(s)</source>
        <translation>
            <numerusform>%n modifica in sospeso</numerusform>
            <numerusform>%n modifiche in sospeso</numerusform>
        </translation>
    </message>
    <message>
        <source>Castle: %1</source>
        <translation>Castello: %1</translation>
    </message>
    <message>
        <source>Window mode</source>
        <translation>Modalità della finestra</translation>
    </message>
</context>
<context>
    <name>castello::UsageChart</name>
    <message>
        <source>Usage over time; the arrow keys choose the moment</source>
        <translation>Utilizzo nel tempo; le frecce scelgono il momento</translation>
    </message>
    <message>
        <source>Period: %1 to %2</source>
        <comment>times</comment>
        <translation>Periodo: da %1 a %2</translation>
    </message>
    <message>
        <source>Usage at %1</source>
        <translation>Utilizzo rilevato: %1</translation>
    </message>
</context>
<context>
    <name>castello::UsageModel</name>
    <message>
        <source>Name</source>
        <translation>Nome</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Disco</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Rete</translation>
    </message>
    <message>
        <source>not measured</source>
        <translation>non misurato</translation>
    </message>
</context>
<context>
    <name>castello::UsagePanel</name>
    <message>
        <source>Filter by name</source>
        <translation>Filtra per nome</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Utilizzo</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Macchine</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pod</translation>
    </message>
    <message>
        <source>By name</source>
        <translation>Per nome</translation>
    </message>
    <message>
        <source>By CPU</source>
        <translation>Per CPU</translation>
    </message>
    <message>
        <source>By memory</source>
        <translation>Per memoria</translation>
    </message>
    <message>
        <source>By disk</source>
        <translation>Per disco</translation>
    </message>
    <message>
        <source>By network</source>
        <translation>Per rete</translation>
    </message>
    <message>
        <source>Shows the last day&apos;s usage of machines, pods and PVCs.</source>
        <translation>Mostra l&apos;utilizzo di macchine, pod e PVC nell&apos;ultimo giorno.</translation>
    </message>
    <message>
        <source>PVCs</source>
        <translation>PVC</translation>
    </message>
    <message>
        <source>No measurements for this kind of resource.</source>
        <translation>Nessuna misurazione per questo tipo di risorsa.</translation>
    </message>
    <message>
        <source>Kind of resource</source>
        <translation>Tipo di risorsa</translation>
    </message>
    <message>
        <source>Sort order</source>
        <translation>Ordinamento</translation>
    </message>
</context>
<context>
    <name>castello::Validate</name>
    <message>
        <source>“%1” is not a valid name in Proxmox; enter the name as Proxmox shows it</source>
        <translation>“%1” non è un nome valido in Proxmox; inserisci il nome come lo mostra Proxmox</translation>
    </message>
</context>
<context>
    <name>castello::VerdictBox</name>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Verifica di nuov&amp;o</translation>
    </message>
    <message numerus="yes">
        <source>A deploy would fail on %n check(s); you can still edit the castle.</source>
        <translation>
            <numerusform>Un deploy fallirebbe per %n controllo; intanto puoi modificare il castello.</numerusform>
            <numerusform>Un deploy fallirebbe per %n controlli; intanto puoi modificare il castello.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A deploy would work, with %n warning(s).</source>
        <translation>
            <numerusform>Un deploy funzionerebbe, con %n avviso.</numerusform>
            <numerusform>Un deploy funzionerebbe, con %n avvisi.</numerusform>
        </translation>
    </message>
    <message>
        <source>Commands that &amp;grant the missing privileges</source>
        <translation>Comandi che conce&amp;dono i privilegi mancanti</translation>
    </message>
    <message>
        <source>Proxmox VE %1 has everything that a deploy needs, and the token has the required privileges.</source>
        <translation>Proxmox VE %1 ha tutto ciò che serve per un deploy, e il token ha i privilegi necessari.</translation>
    </message>
    <message>
        <source>Run these commands as root on a host, then check again. It is safe to run them more than once.</source>
        <translation>Esegui questi comandi come root su un host, poi verifica di nuovo. Puoi eseguirli più volte senza problemi.</translation>
    </message>
    <message>
        <source>4  Check the requirements for a deploy</source>
        <translation>4  Verifica i requisiti per il deploy</translation>
    </message>
</context>
<context>
    <name>castello::VersionsCommand</name>
    <message>
        <source>Check for ne&amp;wer versions</source>
        <translation>Cerca n&amp;uove versioni</translation>
    </message>
    <message>
        <source>Edit the versions</source>
        <translation>Modifica le versioni</translation>
    </message>
    <message>
        <source>Queries the Image Factory for new Talos releases, and shows the available upgrades</source>
        <translation>Cerca nell’Image Factory le nuove release di Talos e mostra gli aggiornamenti disponibili</translation>
    </message>
    <message>
        <source>Querying the Image Factory…</source>
        <translation>Richiesta all’Image Factory…</translation>
    </message>
</context>
<context>
    <name>castello::VmSteps</name>
    <message>
        <source>VM %1 no longer exists; plan again</source>
        <translation>la VM %1 non esiste più; rifai il piano</translation>
    </message>
    <message>
        <source>%1 is not an operation that Proxmox VE supports</source>
        <translation>%1 non è un&apos;operazione supportata da Proxmox VE</translation>
    </message>
    <message>
        <source>waiting for the task of an interrupted run to finish</source>
        <translation>in attesa che termini il task di un&apos;esecuzione interrotta</translation>
    </message>
</context>
<context>
    <name>castello::WebsiteCommands</name>
    <message>
        <source>Select at least one file.</source>
        <translation>Seleziona almeno un file.</translation>
    </message>
    <message>
        <source>%1 has changed since this dialog opened. Cancel, and start again.</source>
        <translation>%1 è cambiato dopo l&apos;apertura di questa finestra. Annulla e ricomincia.</translation>
    </message>
    <message>
        <source>Retry failed certificates</source>
        <translation>Riprova i certificati falliti</translation>
    </message>
    <message>
        <source>Asks cert-manager to order each certificate again whose last attempt failed</source>
        <translation>Chiede a cert-manager di richiedere di nuovo ogni certificato il cui ultimo tentativo è fallito</translation>
    </message>
    <message>
        <source>Asking cert-manager…</source>
        <translation>Richiesta a cert-manager…</translation>
    </message>
    <message>
        <source>Write the Hugo site&apos;s files…</source>
        <translation>Scrivi i file del sito Hugo…</translation>
    </message>
    <message>
        <source>Writes the Containerfile, the nginx configuration and the workflow into the site&apos;s folder</source>
        <translation>Scrive il Containerfile, la configurazione di nginx e il workflow nella cartella del sito</translation>
    </message>
    <message>
        <source>Add a Hugo blog first</source>
        <translation>Aggiungi prima un blog Hugo</translation>
    </message>
    <message>
        <source>Choose the folder of the Hugo site “%1”</source>
        <translation>Scegli la cartella del sito Hugo “%1”</translation>
    </message>
    <message>
        <source>The files in %1 are up to date.</source>
        <translation>I file in %1 sono aggiornati.</translation>
    </message>
    <message>
        <source>These files are written into %1.</source>
        <translation>Questi file vengono scritti in %1.</translation>
    </message>
    <message>
        <source>The files are in %1. Commit and push them to publish the site.</source>
        <translation>I file sono in %1. Esegui commit e push per pubblicare il sito.</translation>
    </message>
    <message>
        <source>Write the site&apos;s files</source>
        <translation>Scrivi i file del sito</translation>
    </message>
    <message>
        <source>Replace the file %1</source>
        <translation>Sostituisci il file %1</translation>
    </message>
    <message>
        <source>Create the file %1</source>
        <translation>Crea il file %1</translation>
    </message>
    <message>
        <source>Show changes in the file</source>
        <translation>Mostra le modifiche al file</translation>
    </message>
    <message>
        <source>Changes to the selected file</source>
        <translation>Modifiche al file selezionato</translation>
    </message>
    <message>
        <source>Build files for the Hugo site “%1”</source>
        <translation>File di build del sito Hugo “%1”</translation>
    </message>
</context>
<context>
    <name>castello::WelcomePage</name>
    <message>
        <source>Welcome</source>
        <translation>Benvenuto</translation>
    </message>
    <message>
        <source>&amp;New castle</source>
        <translation>&amp;Nuovo castello</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>Ap&amp;ri…</translation>
    </message>
    <message>
        <source>Recent castles</source>
        <translation>Castelli recenti</translation>
    </message>
    <message>
        <source>%1   %2</source>
        <comment>a recent castle: name and where it is</comment>
        <translation>%1   %2</translation>
    </message>
    <message>
        <source>%1   %2 (missing)</source>
        <comment>a recent castle: name and where it was</comment>
        <translation>%1   %2 (mancante)</translation>
    </message>
    <message>
        <source>&amp;Back to %1</source>
        <translation>&amp;Torna a %1</translation>
    </message>
    <message>
        <source>Rehearse the &amp;sample</source>
        <translation>&amp;Prova l&apos;esempio</translation>
    </message>
    <message>
        <source>Draw a Kubernetes cluster, preview its configuration, deploy it.</source>
        <translation>Disegna un cluster Kubernetes, controlla la configurazione, fai il deploy.</translation>
    </message>
    <message>
        <source>New here? Rehearse the sample: six machines start in a simulated data centre on this computer. Nothing leaves your computer, and no account is needed.</source>
        <translation>È la prima volta? Prova l&apos;esempio: sei macchine si avviano in un data center simulato su questo computer. Nulla esce dal computer e non serve un account.</translation>
    </message>
    <message>
        <source>%1 no longer exists</source>
        <translation>%1 non esiste più</translation>
    </message>
    <message>
        <source>Remove %1 from this list; the file is kept</source>
        <translation>Rimuovi %1 da questo elenco; il file resta</translation>
    </message>
</context>
<context>
    <name>castello::Workbench</name>
    <message>
        <source>Palette</source>
        <translation>Tavolozza</translation>
    </message>
    <message>
        <source>Outline</source>
        <translation>Struttura</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Ispettore</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>Problemi</translation>
    </message>
    <message>
        <source>Plan</source>
        <comment>panel</comment>
        <translation>Piano</translation>
    </message>
    <message>
        <source>Run</source>
        <comment>panel</comment>
        <translation>Esecuzione</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Cronologia</translation>
    </message>
    <message>
        <source>&amp;Next problem</source>
        <translation>Problema &amp;successivo</translation>
    </message>
    <message>
        <source>Shows the next problem, and its item on the canvas</source>
        <translation>Mostra il problema successivo e il suo elemento sul canvas</translation>
    </message>
    <message>
        <source>Health</source>
        <translation>Stato</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventi</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Usage</source>
        <translation>Utilizzo</translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation>Esercitazioni</translation>
    </message>
    <message>
        <source>Sidebar</source>
        <translation>Barra laterale</translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation>Monitoraggio</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Attività</translation>
    </message>
    <message>
        <source>Maximise</source>
        <translation>Ingrandisci</translation>
    </message>
    <message>
        <source>Close the activity panel</source>
        <translation>Chiudi il pannello delle attività</translation>
    </message>
    <message>
        <source>Canvas</source>
        <translation>Canvas</translation>
    </message>
    <message>
        <source>Castle file</source>
        <translation>File del castello</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Aggiungi</translation>
    </message>
    <message>
        <source>Generated files</source>
        <translation>File generati</translation>
    </message>
    <message>
        <source>Set-up checklist</source>
        <translation>Lista di configurazione</translation>
    </message>
    <message>
        <source>Main work area</source>
        <translation>Area di lavoro principale</translation>
    </message>
    <message>
        <source>Close the sidebar</source>
        <translation>Chiudi la barra laterale</translation>
    </message>
    <message>
        <source>Show the canvas</source>
        <translation>Mostra il canvas</translation>
    </message>
</context>
<context>
    <name>castello::YamlSchema</name>
    <message>
        <source>The tag “%1” is not known here; remove it</source>
        <translation>Il tag “%1” qui non è noto; eliminalo</translation>
    </message>
    <message>
        <source>“%1” does not match its tag !!%2; correct the value or the tag</source>
        <translation>“%1” non corrisponde al suo tag !!%2; correggi il valore o il tag</translation>
    </message>
</context>
<context>
    <name>castello::YamlTab</name>
    <message>
        <source>Text of the file</source>
        <translation>Testo del file</translation>
    </message>
    <message>
        <source>Open in Code mode</source>
        <translation>Apri in Codice</translation>
    </message>
</context>
<context>
    <name>castello::cli</name>
    <message>
        <source>Try: castello plan %1 --provider lab; castello destroy %1 --provider lab; castello lab stop</source>
        <translation>Da provare: castello plan %1 --provider lab; castello destroy %1 --provider lab; castello lab stop</translation>
    </message>
    <message>
        <source>%1 is valid.</source>
        <translation>%1 è valido.</translation>
    </message>
    <message>
        <source>error</source>
        <translation>errore</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>avviso</translation>
    </message>
    <message>
        <source>hint</source>
        <translation>suggerimento</translation>
    </message>
    <message>
        <source>nothing was done</source>
        <translation>non è stato fatto nulla</translation>
    </message>
    <message>
        <source>Passphrase of the key file:</source>
        <translation>Passphrase del file delle chiavi:</translation>
    </message>
    <message>
        <source>the two passphrases differ; nothing was stored</source>
        <translation>le due passphrase sono diverse; non è stato salvato nulla</translation>
    </message>
    <message>
        <source>%1 asks for the second factor of %2: six digits, or a recovery key (not shown):</source>
        <translation>%1 chiede il secondo fattore di %2: sei cifre, o una chiave di recupero (non mostrata):</translation>
    </message>
    <message>
        <source>the output is incomplete, because it could not be written: %1</source>
        <translation>l’output è incompleto, perché non è stato possibile scriverlo: %1</translation>
    </message>
    <message>
        <source>this change would make %1 invalid; nothing was written</source>
        <translation>questa modifica renderebbe %1 non valido; non è stato scritto nulla</translation>
    </message>
    <message>
        <source>%1 already exists; choose another file name</source>
        <translation>%1 esiste già; scegli un altro nome per il file</translation>
    </message>
    <message>
        <source>Wrote %1 with the castle ID %2. Change the addresses, hosts and storages to match your environment, then run: castello validate %1</source>
        <translation>Scritto %1 con l&apos;ID del castello %2. Adatta indirizzi, host e storage al tuo ambiente, poi esegui: castello validate %1</translation>
    </message>
    <message>
        <source>Rehearsal of %1: the machines are simulated, use the real protocols, and run at %2 times real time. Nothing leaves this computer.</source>
        <translation>Prova di %1: le macchine sono simulate, usano i protocolli reali e funzionano a %2 volte la velocità reale. Nessun dato esce da questo computer.</translation>
    </message>
    <message>
        <source>cannot ask for confirmation without an interactive terminal; nothing was done. Add --yes to go ahead</source>
        <translation>impossibile chiedere conferma senza un terminale interattivo; non è stato fatto nulla. Aggiungi --yes per procedere</translation>
    </message>
    <message>
        <source>
Stopping as soon as the running steps reach a safe point. Press Ctrl+C again to exit immediately.
</source>
        <translation>
Arresto non appena i passi in corso raggiungono un punto sicuro. Premi di nuovo Ctrl+C per uscire subito.
</translation>
    </message>
    <message>
        <source>Repeat the passphrase for the new key file:</source>
        <translation>Ripeti la passphrase del nuovo file delle chiavi:</translation>
    </message>
    <message>
        <source>Wrote the files of %1 to %2; files with secrets are encrypted for the castle&apos;s operators.</source>
        <translation>I file di %1 sono stati scritti in %2; quelli con segreti sono cifrati per gli operatori del castello.</translation>
    </message>
    <message>
        <source>These files were not overwritten, because a person or another castle wrote or changed them: %1. Generate into another folder, or delete them so that they are generated again.</source>
        <translation>Questi file non sono stati sovrascritti, perché li ha scritti o modificati una persona o un altro castello: %1. Genera in un’altra cartella, oppure eliminali per farli rigenerare.</translation>
    </message>
    <message>
        <source>The castle no longer generates these files; delete them if you do not need them: %1.</source>
        <translation>Il castello non genera più questi file; eliminali se non ti servono: %1.</translation>
    </message>
    <message>
        <source>no secret was typed; nothing was stored</source>
        <translation>non è stato digitato alcun segreto; non è stato salvato nulla</translation>
    </message>
</context>
</TS>
