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
</context>
<context>
    <name>CanvasWorld</name>
    <message>
        <source>Items in view</source>
        <translation>Elementi visibili</translation>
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
        <source>This text cannot be read as a castle</source>
        <translation>Questo testo non si può leggere come castello</translation>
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
        <source>Begin in one of these ways (Enter takes the first), or click the tiles of the palette.</source>
        <translation>Comincia in uno di questi modi (Invio sceglie il primo), oppure fai clic sui riquadri della tavolozza.</translation>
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
</context>
<context>
    <name>FlowSwitches</name>
    <message>
        <source>Lines to show</source>
        <translation>Linee da mostrare</translation>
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
        <source>Bring all into view</source>
        <translation>Mostra tutto nella vista</translation>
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
        <source>Select an application, or a workload in Health</source>
        <translation>Seleziona un’applicazione, o un workload in Stato</translation>
    </message>
    <message>
        <source>Select a machine or an application, or a service or workload in Health</source>
        <translation>Seleziona una macchina o un’applicazione, oppure un servizio o un workload in Stato</translation>
    </message>
    <message>
        <source>A terminal needs the castle&apos;s file: save it first</source>
        <translation>Al terminale serve il file del castello: prima salvalo</translation>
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
        <source>The lab runs no pods of Helm charts</source>
        <translation>Nel lab non girano i pod dei chart Helm</translation>
    </message>
    <message>
        <source>The cluster has no %1</source>
        <translation>Nel cluster non c’è %1</translation>
    </message>
    <message>
        <source>Shell in a pod</source>
        <translation>Shell in un pod</translation>
    </message>
    <message>
        <source>No terminal was found; TERMINAL in the environment may name one. Run this in yours:</source>
        <translation>Non è stato trovato un terminale; puoi indicarne uno con la variabile TERMINAL. Esegui questo nel tuo:</translation>
    </message>
    <message>
        <source>Forward a port to %1?</source>
        <translation>Inoltrare una porta a %1?</translation>
    </message>
    <message>
        <source>Until you stop it or close the castle, every user and program of this computer reaches it, also where it has no login. Nobody on the network does.</source>
        <translation>Finché non lo fermi o non chiudi il castello, ogni utente e programma di questo computer lo raggiunge, anche se non ha un login. Dalla rete nessuno.</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Inoltra</translation>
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
        <source>VMs at %1 cannot be adopted; deploy the machine anew</source>
        <translation>le VM presso %1 non si possono adottare; crea di nuovo la macchina con un deploy</translation>
    </message>
    <message>
        <source>see that the castle&apos;s credentials may read it</source>
        <translation>controlla che le credenziali del castello possano vederla</translation>
    </message>
    <message>
        <source>put it into the pool %1 in Proxmox, where the castle&apos;s machines are</source>
        <translation>mettila in Proxmox nel pool %1, dove sono le macchine del castello</translation>
    </message>
</context>
<context>
    <name>castello::Age</name>
    <message>
        <source>the age file is damaged or was changed (%1); take an undamaged copy from Git or a backup</source>
        <translation>il file age è danneggiato o è stato alterato (%1); prendine una copia integra da Git o da un backup</translation>
    </message>
</context>
<context>
    <name>castello::AmountField</name>
    <message>
        <source>Unit</source>
        <translation>Unità</translation>
    </message>
    <message>
        <source>mixed</source>
        <translation>valori diversi</translation>
    </message>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation>nessuno</translation>
    </message>
</context>
<context>
    <name>castello::CanvasCommands</name>
    <message>
        <source>One machine &amp;more</source>
        <translation>Una macchina in &amp;più</translation>
    </message>
    <message>
        <source>Adds a machine to the selected group</source>
        <translation>Aggiunge una macchina al gruppo selezionato</translation>
    </message>
    <message>
        <source>One machine &amp;less</source>
        <translation>Una macchina in &amp;meno</translation>
    </message>
    <message>
        <source>Removes a machine from the selected group</source>
        <translation>Rimuove una macchina dal gruppo selezionato</translation>
    </message>
    <message>
        <source>Place on &amp;host</source>
        <translation>Colloca su un &amp;host</translation>
    </message>
    <message>
        <source>Choose the host with the arrows, then press Enter</source>
        <translation>Scegli l&apos;host con le frecce, poi premi Invio</translation>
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
        <source>C&amp;onnect</source>
        <translation>C&amp;onnetti</translation>
    </message>
    <message>
        <source>Draws a line. Choose its other end with the arrows, then press Enter</source>
        <translation>Traccia una linea. Scegli l’altra estremità con le frecce, poi premi Invio</translation>
    </message>
    <message>
        <source>Select ne&amp;xt line</source>
        <translation>&amp;Seleziona la linea successiva</translation>
    </message>
    <message>
        <source>Selects a line of the item, so that you can delete it</source>
        <translation>Seleziona una linea dell’elemento, per poterla eliminare</translation>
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
</context>
<context>
    <name>castello::CanvasGestures</name>
    <message>
        <source>Drop it on a host</source>
        <translation>Rilascialo su un host</translation>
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
        <source>Lay out automatically</source>
        <comment>undo</comment>
        <translation>Disponi automaticamente</translation>
    </message>
</context>
<context>
    <name>castello::CastleMonitor</name>
    <message>
        <source>Checking the castle…</source>
        <translation>Verifica del castello…</translation>
    </message>
    <message>
        <source>Not monitored while the castle has errors.</source>
        <translation>Non monitorato finché il castello contiene errori.</translation>
    </message>
    <message>
        <source>%1 (lab time)</source>
        <translation>%1 (ora del lab)</translation>
    </message>
</context>
<context>
    <name>castello::ChannelSocket</name>
    <message>
        <source>The stream from %1 was cancelled.</source>
        <translation>Il flusso da %1 è stato annullato.</translation>
    </message>
    <message>
        <source>%1 did not answer with a WebSocket; is a proxy in between?</source>
        <translation>%1 non ha risposto con un WebSocket; c’è un proxy in mezzo?</translation>
    </message>
    <message>
        <source>The connection to %1 ended before its command did.</source>
        <translation>La connessione a %1 è terminata prima del suo comando.</translation>
    </message>
    <message>
        <source>“%1” could not be run in %2; small images have no shell and no tools.</source>
        <translation>Impossibile eseguire “%1” in %2; le immagini minime non hanno né shell né strumenti.</translation>
    </message>
    <message>
        <source>Port %1 of %2 does not answer.</source>
        <translation>La porta %1 di %2 non risponde.</translation>
    </message>
</context>
<context>
    <name>castello::ChoiceField</name>
    <message>
        <source>mixed</source>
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
        <source>“%1” is an address inside a network; the network itself is written %2</source>
        <translation>“%1” è un indirizzo all&apos;interno di una rete; la rete stessa si scrive %2</translation>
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
        <source>a password in an address</source>
        <translation>una password in un indirizzo</translation>
    </message>
    <message>
        <source>a secret</source>
        <translation>un segreto</translation>
    </message>
    <message>
        <source>There seems to be %1 in clear here; take it out</source>
        <translation>Qui sembra esserci %1 in chiaro; da rimuovere</translation>
    </message>
    <message>
        <source>an AWS access key</source>
        <translation>una chiave di accesso AWS</translation>
    </message>
    <message>
        <source>Castle files go to Git. Keep secrets in the key store and name the entry here. A secret that was committed must be replaced. In a patch, write $(secret:patch-NAME).</source>
        <translation>I file dei castelli finiscono in Git. Tieni i segreti nell&apos;archivio delle chiavi e indica qui il nome della voce. Un segreto già incluso in un commit va sostituito. In una patch, scrivi $(secret:patch-NOME).</translation>
    </message>
</context>
<context>
    <name>castello::CodePrompt</name>
    <message>
        <source>no code was given</source>
        <translation>nessun codice inserito</translation>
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
        <translation>la libreria crittografica ha fallito; riprova</translation>
    </message>
    <message>
        <source>the other side&apos;s key is of low order; make a new one</source>
        <translation>la chiave dell&apos;altra parte è di ordine basso; creane una nuova</translation>
    </message>
    <message>
        <source>the data was changed or belongs to another key</source>
        <translation>i dati sono stati alterati o appartengono a un&apos;altra chiave</translation>
    </message>
</context>
<context>
    <name>castello::Deadline</name>
    <message numerus="yes">
        <source>no answer within %n second(s)</source>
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
    <name>castello::DesktopNotifier</name>
    <message>
        <source>Show</source>
        <translation>Mostra</translation>
    </message>
</context>
<context>
    <name>castello::Diagnosis</name>
    <message>
        <source>The host&apos;s processor does not offer virtualisation.</source>
        <translation>Il processore dell&apos;host non offre la virtualizzazione.</translation>
    </message>
    <message>
        <source>Switch on VT-x or AMD-V in the host&apos;s firmware; of a host that is a VM itself, allow nested virtualisation.</source>
        <translation>Attiva VT-x o AMD-V nel firmware dell&apos;host; se l&apos;host è a sua volta una VM, consenti la virtualizzazione annidata.</translation>
    </message>
    <message>
        <source>The host has not enough free memory for this VM.</source>
        <translation>L&apos;host non ha abbastanza memoria libera per questa VM.</translation>
    </message>
    <message>
        <source>Stop something there, or give the machine less memory or another host.</source>
        <translation>Ferma qualcosa su quell&apos;host, oppure dai alla macchina meno memoria o un altro host.</translation>
    </message>
    <message>
        <source>The host does not reach the internet, or has no DNS.</source>
        <translation>L&apos;host non raggiunge Internet, o non ha un DNS.</translation>
    </message>
    <message>
        <source>Something between the host and the internet shows a certificate of its own.</source>
        <translation>Qualcosa tra l&apos;host e Internet mostra un certificato proprio.</translation>
    </message>
    <message>
        <source>Have the host trust that authority, or set “imageTransfer: upload”.</source>
        <translation>Fai in modo che l&apos;host si fidi di quell&apos;autorità, oppure imposta “imageTransfer: upload”.</translation>
    </message>
    <message>
        <source>The machine cannot sync its clock, so it cannot join the cluster.</source>
        <translation>La macchina non riesce a sincronizzare l&apos;orologio, quindi non può entrare nel cluster.</translation>
    </message>
    <message>
        <source>The machine&apos;s network is not complete: no gateway or no DNS server answers.</source>
        <translation>La rete della macchina non è completa: non risponde il gateway o non risponde il server DNS.</translation>
    </message>
    <message>
        <source>Compare gateway and DNS of its network in the castle with what is there.</source>
        <translation>Confronta gateway e DNS della sua rete nel castello con quelli che esistono davvero.</translation>
    </message>
    <message>
        <source>etcd does not start: its image cannot be fetched, or the control planes do not reach each other.</source>
        <translation>etcd non parte: la sua immagine non si può scaricare, o i control plane non si raggiungono tra loro.</translation>
    </message>
    <message>
        <source>Let the machines reach the internet (registry.k8s.io) and each other (TCP 2379 and 2380).</source>
        <translation>Consenti alle macchine di raggiungere Internet (registry.k8s.io) e di raggiungersi tra loro (TCP 2379 e 2380).</translation>
    </message>
    <message>
        <source>The network of the pods does not start: the images of the CNI cannot be fetched, or none is installed.</source>
        <translation>La rete dei pod non parte: le immagini della CNI non si possono scaricare, o non ne è installata nessuna.</translation>
    </message>
    <message>
        <source>Let the machine reach the internet (ghcr.io); where “cni: none” is set, install yours.</source>
        <translation>Consenti alla macchina di raggiungere Internet (ghcr.io); dove è impostato “cni: none”, installa la tua.</translation>
    </message>
    <message>
        <source>The machine&apos;s image lacks the system extension iscsi-tools, which Longhorn needs.</source>
        <translation>All&apos;immagine della macchina manca l&apos;estensione di sistema iscsi-tools, di cui Longhorn ha bisogno.</translation>
    </message>
    <message>
        <source>Destroy the machine and deploy again: it is made from the castle&apos;s own image.</source>
        <translation>Distruggi la macchina e ripeti il deploy: verrà creata dall&apos;immagine del castello.</translation>
    </message>
    <message>
        <source>No disk of the machine fits the volume.</source>
        <translation>Nessun disco della macchina è adatto al volume.</translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not answer at its planned address.</source>
        <translation>La VM è accesa, ma Talos non risponde all&apos;indirizzo previsto.</translation>
    </message>
    <message>
        <source>The machine took its config and did not come back with it.</source>
        <translation>La macchina ha preso la sua configurazione, ma poi non si è più fatta sentire.</translation>
    </message>
    <message>
        <source>The control planes run, and the endpoint&apos;s address does not answer from here.</source>
        <translation>I control plane funzionano, ma da qui l&apos;indirizzo dell&apos;endpoint non risponde.</translation>
    </message>
    <message>
        <source>The virtual address must lie in the control planes&apos; network, and this computer must have a way there.</source>
        <translation>L&apos;indirizzo virtuale deve stare nella rete dei control plane, e questo computer deve poterla raggiungere.</translation>
    </message>
    <message>
        <source>Pods cannot be evicted: it would violate a PodDisruptionBudget.</source>
        <translation>Eviction dei pod bloccata: violerebbe un PodDisruptionBudget.</translation>
    </message>
    <message>
        <source>Add a machine first, or relax the budget of the pod that is named.</source>
        <translation>Aggiungi prima una macchina, oppure allenta il budget del pod indicato.</translation>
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
        <source>The step&apos;s last message is from Flux. Often something external is missing: an image, a DNS name that points to the castle, a free address.</source>
        <translation>L&apos;ultimo messaggio del passo è di Flux. Spesso manca qualcosa di esterno: un&apos;immagine, un nome DNS che punti al castello, un indirizzo libero.</translation>
    </message>
    <message>
        <source>The endpoint leads to a server that shows a certificate for another name.</source>
        <translation>L&apos;endpoint porta a un server che mostra un certificato per un altro nome.</translation>
    </message>
    <message>
        <source>See that its name leads to this castle&apos;s control planes, and that each of them runs.</source>
        <translation>Controlla che il suo nome porti ai control plane di questo castello e che siano tutti accesi.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos names the service and what it lacks.</source>
        <translation>Apri la console della VM: Talos indica il servizio e ciò che gli manca.</translation>
    </message>
    <message>
        <source>See that the VM has the data disk, with the size that the castle says.</source>
        <translation>Controlla che la VM abbia il disco dati, con la dimensione indicata nel castello.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console. If Talos shows no address or a different one, its network or VLAN is wrong. If it keeps rebooting, the CPU type is too old.</source>
        <translation>Apri la console della VM. Se Talos non mostra alcun indirizzo, o ne mostra un altro, la rete o la VLAN è sbagliata. Se si riavvia di continuo, il tipo di CPU è troppo vecchio.</translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos says there what it waits for. A worker waits for the first control plane.</source>
        <translation>Apri la console della VM: lì Talos dice che cosa aspetta. Un worker aspetta il primo control plane.</translation>
    </message>
    <message>
        <source>Look at its console; run again when it has ended.</source>
        <translation>Guarda la sua console; riprova quando ha finito.</translation>
    </message>
    <message>
        <source>Check the step&apos;s messages and the VM&apos;s console.</source>
        <translation>Controlla i messaggi del passo e la console della VM.</translation>
    </message>
    <message>
        <source>Fix that, or set “imageTransfer: upload”: then this computer fetches the image.</source>
        <translation>Rimedia, oppure imposta “imageTransfer: upload”: allora è questo computer a scaricare l&apos;immagine.</translation>
    </message>
    <message>
        <source>Let it reach a time server (UDP 123; since Talos v1.14 also TCP 4460), or name one of yours under “ntp” of its network.</source>
        <translation>Consentile di raggiungere un server NTP (UDP 123; da Talos v1.14 anche TCP 4460), o indicane uno tuo sotto “ntp” della sua rete.</translation>
    </message>
    <message>
        <source>The VM does not run.</source>
        <translation>La VM non è in esecuzione.</translation>
    </message>
    <message>
        <source>Somebody switched it off, or its host ran out of memory; deploy again to start it.</source>
        <translation>Qualcuno l&apos;ha spenta, o il suo host ha esaurito la memoria; ripeti il deploy per avviarla.</translation>
    </message>
    <message>
        <source>An image cannot be pulled.</source>
        <translation>Non si riesce a scaricare un&apos;immagine.</translation>
    </message>
    <message>
        <source>Let the machine reach the registry that is named, or check its mirror (cluster.registryMirrors) with authority and login (sources).</source>
        <translation>Fai raggiungere alla macchina il registry indicato, o controllane il mirror (cluster.registryMirrors) con CA e credenziali (sources).</translation>
    </message>
    <message>
        <source>A service or container fails on the machine.</source>
        <translation>Un servizio o un container fallisce sulla macchina.</translation>
    </message>
    <message>
        <source>Its last messages are shown; check the castle&apos;s patches, sysctls and memory first.</source>
        <translation>Sono mostrati i suoi ultimi messaggi; controlla prima patch, sysctl e memoria del castello.</translation>
    </message>
    <message>
        <source>Images are still being pulled, or containers made.</source>
        <translation>Il pull delle immagini o la creazione dei container è ancora in corso.</translation>
    </message>
    <message>
        <source>Run again to wait on; a mirror nearby (cluster.registryMirrors) makes it quicker.</source>
        <translation>Esegui di nuovo per attendere ancora; con un mirror vicino (cluster.registryMirrors) si fa prima.</translation>
    </message>
    <message>
        <source>No control plane is up yet.</source>
        <translation>Nessun control plane è ancora attivo.</translation>
    </message>
    <message>
        <source>What each part waits for is shown; “talosctl logs” and “talosctl dmesg” say more.</source>
        <translation>È mostrato che cosa attende ogni parte; “talosctl logs” e “talosctl dmesg” dicono di più.</translation>
    </message>
    <message>
        <source>Kubernetes does not start on the machine; often its images cannot be fetched.</source>
        <translation>Kubernetes non parte sulla macchina; spesso non si riesce a scaricarne le immagini.</translation>
    </message>
    <message>
        <source>Let the machine reach the internet (registry.k8s.io, ghcr.io), or give it a mirror (cluster.registryMirrors).</source>
        <translation>Fai raggiungere internet alla macchina (registry.k8s.io, ghcr.io), o assegnale un mirror (cluster.registryMirrors).</translation>
    </message>
    <message>
        <source>The registry has no image of this name and tag.</source>
        <translation>Il registry non ha un&apos;immagine con questo nome e tag.</translation>
    </message>
    <message>
        <source>Correct the image where it is written, in the castle or in Git, or push it to the registry.</source>
        <translation>Correggi l&apos;immagine dove è scritta, nel castello o in Git, oppure caricala nel registry.</translation>
    </message>
    <message>
        <source>The registry refuses the image: it is private, or its name is wrong.</source>
        <translation>Il registry rifiuta l&apos;immagine: è privata, o il nome è sbagliato.</translation>
    </message>
    <message>
        <source>Check the name; a private image needs a login (sources) or an imagePullSecret.</source>
        <translation>Controlla il nome; un&apos;immagine privata richiede delle credenziali (sources) o un imagePullSecret.</translation>
    </message>
    <message>
        <source>The container was killed because it ran out of memory.</source>
        <translation>Il container è stato terminato perché ha esaurito la memoria.</translation>
    </message>
    <message>
        <source>Raise its memory limit, or give the machine more memory.</source>
        <translation>Alza il suo limite di memoria, o dai più memoria alla macchina.</translation>
    </message>
    <message>
        <source>The container needs a Secret or ConfigMap that is not there, or may not run as its user.</source>
        <translation>Al container serve un Secret o una ConfigMap che non c&apos;è, oppure non può girare con il suo utente.</translation>
    </message>
    <message>
        <source>Add what the message names to the workloads repository.</source>
        <translation>Aggiungi al repository dei workload ciò che il messaggio indica.</translation>
    </message>
    <message>
        <source>The container exits right after it starts.</source>
        <translation>Il container termina subito dopo l&apos;avvio.</translation>
    </message>
    <message>
        <source>The pod waits for a volume that nobody provides.</source>
        <translation>Il pod aspetta un volume che nessuno fornisce.</translation>
    </message>
    <message>
        <source>See that the claim names a storage class that exists, and that Longhorn is healthy.</source>
        <translation>Verifica che il claim indichi una storage class esistente, e che Longhorn sia sano.</translation>
    </message>
    <message>
        <source>No machine has room for the pod, or those that have are cordoned or tainted.</source>
        <translation>Nessuna macchina ha posto per il pod, o quelle che ne hanno sono in cordon o hanno un taint.</translation>
    </message>
    <message>
        <source>Lower its requests, uncordon a machine, or add a worker.</source>
        <translation>Abbassa le sue requests, togli il cordon a una macchina, o aggiungi un worker.</translation>
    </message>
    <message>
        <source>Pod Security forbids these pods in their namespace.</source>
        <translation>Pod Security vieta questi pod nel loro namespace.</translation>
    </message>
    <message>
        <source>Let them ask for less, or make the namespace privileged (privileged: true in a chart).</source>
        <translation>Riduci i privilegi che richiedono, o rendi privilegiato il namespace (privileged: true in un chart).</translation>
    </message>
    <message>
        <source>The Git server refuses the cluster&apos;s key, or shows another key of its own.</source>
        <translation>Il server Git rifiuta la chiave del cluster, o presenta una host key diversa.</translation>
    </message>
    <message>
        <source>The cluster does not reach the Git repository or its branch.</source>
        <translation>Il cluster non raggiunge il repository Git o il suo branch.</translation>
    </message>
    <message>
        <source>See that the Git server is up, and that the machines&apos; DNS and gateway lead there.</source>
        <translation>Verifica che il server Git sia attivo, e che DNS e gateway delle macchine portino lì.</translation>
    </message>
    <message>
        <source>What is in Git cannot be applied.</source>
        <translation>Ciò che è in Git non può essere applicato.</translation>
    </message>
    <message>
        <source>What Flux applied did not become ready in time.</source>
        <translation>Ciò che Flux ha applicato non è diventato pronto in tempo.</translation>
    </message>
    <message>
        <source>Fix its settings or its image. The log of its previous run says why it exits</source>
        <translation>Correggi le sue impostazioni o la sua immagine. Il log dell&apos;esecuzione precedente indica perché termina</translation>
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
        <source>Shows or hides these lines of the diagram</source>
        <translation>Mostra o nasconde queste linee del diagramma</translation>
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
        <source>Gives every item its automatic place; one step of undo</source>
        <translation>Assegna a ogni elemento la sua posizione automatica; si annulla in un solo passo</translation>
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
        <source>&amp;Fit</source>
        <translation>&amp;Adatta</translation>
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
</context>
<context>
    <name>castello::DrillModel</name>
    <message>
        <source>What</source>
        <translation>Che cosa</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Ora</translation>
    </message>
    <message>
        <source>Over time</source>
        <translation>Nel tempo</translation>
    </message>
</context>
<context>
    <name>castello::DrillPanel</name>
    <message>
        <source>Deploy to the lab; then cut a host&apos;s power or crash a machine here, and see what the cluster makes of it.</source>
        <translation>Fai il deploy nel lab; poi, da qui, togli la corrente a un host o manda in crash una macchina, e guarda come reagisce il cluster.</translation>
    </message>
    <message>
        <source>Start the drill</source>
        <translation>Avvia l&apos;esercitazione</translation>
    </message>
    <message>
        <source>Report of the drill</source>
        <translation>Rapporto dell&apos;esercitazione</translation>
    </message>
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
        <source>Renumber by DHCP</source>
        <translation>Cambia gli IP via DHCP</translation>
    </message>
    <message>
        <source>What is up during the drill</source>
        <translation>Che cosa è attivo durante l&apos;esercitazione</translation>
    </message>
    <message>
        <source>Quorum, replicas and applications are shown here.</source>
        <translation>Qui compaiono quorum, repliche e applicazioni.</translation>
    </message>
    <message>
        <source>Drill</source>
        <translation>Esercitazione</translation>
    </message>
    <message>
        <source>Host or machine</source>
        <translation>Host o macchina</translation>
    </message>
    <message>
        <source>The report follows when everything is up again.</source>
        <translation>Il rapporto arriva quando tutto è di nuovo attivo.</translation>
    </message>
    <message>
        <source>The drill was not carried out</source>
        <translation>L&apos;esercitazione non è stata eseguita</translation>
    </message>
    <message>
        <source>The lab breaks something and repairs it after a while. Nothing real is touched.</source>
        <translation>Il lab provoca un guasto e dopo un po&apos; lo ripara. Nulla di reale viene toccato.</translation>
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
        <source>The lab plays no drills in a cloud.</source>
        <translation>Il lab non svolge esercitazioni in un cloud.</translation>
    </message>
    <message>
        <source>Wait for the run to end</source>
        <translation>Attendi la fine dell&apos;esecuzione</translation>
    </message>
    <message>
        <source>Drills run in the lab only: choose it as the target, and deploy there.</source>
        <translation>Le esercitazioni funzionano solo nel laboratorio: sceglilo come destinazione ed esegui il deploy.</translation>
    </message>
</context>
<context>
    <name>castello::Engine</name>
    <message>
        <source>a VM that the token may not see</source>
        <translation>una VM che il token non può vedere</translation>
    </message>
    <message>
        <source>VM %1 on %2 was destroyed in an interrupted run; disks with its VMID are still there: %3. %4</source>
        <translation>La VM %1 su %2 è stata distrutta in un&apos;esecuzione interrotta; ci sono ancora dischi con il suo VMID: %3. %4</translation>
    </message>
    <message>
        <source>an interrupted run was to make VM %1 on %2, and there is one that the token may not see. If it is locked it is a remnant: have an administrator run qm unlock %1 and qm destroy %1 there</source>
        <translation>un’esecuzione interrotta doveva creare la VM %1 su %2, e lì ce n’è una che il token non può vedere. Se è bloccata è un residuo: fai eseguire lì a un amministratore qm unlock %1 e qm destroy %1</translation>
    </message>
</context>
<context>
    <name>castello::EngineExecutor</name>
    <message>
        <source>the secrets bundle %1 is gone; restore it from Git: without it nobody can talk to these machines</source>
        <translation>il bundle dei segreti %1 non c&apos;è più; ripristinalo da Git: senza di esso nessuno può comunicare con queste macchine</translation>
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
        <source>The whole event</source>
        <translation>L’evento per intero</translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
        <translation>Nessun evento corrispondente nell&apos;ultima settimana.</translation>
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
        <source>Writing the files…</source>
        <translation>Scrittura dei file…</translation>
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
        <source>Collecting the report…</source>
        <translation>Raccolta dei dati…</translation>
    </message>
    <message>
        <source>This is the whole report. Secrets were removed; the names and addresses of your machines and servers were not. Castello does not send it anywhere.</source>
        <translation>Questa è la segnalazione completa. I segreti sono stati rimossi; i nomi e gli indirizzi di macchine e server no. Castello non la invia a nessuno.</translation>
    </message>
    <message>
        <source>Save…</source>
        <translation>Salva…</translation>
    </message>
    <message>
        <source>Reading the workloads repository…</source>
        <translation>Lettura del repository dei workload…</translation>
    </message>
    <message numerus="yes">
        <source>%n finding(s) in %1</source>
        <translation>
            <numerusform>%n rilievo in %1</numerusform>
            <numerusform>%n rilievi in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Checked: %1, %2.</source>
        <translation>Controllati: %1, %2.</translation>
    </message>
</context>
<context>
    <name>castello::ExtensionsDialog</name>
    <message>
        <source>Extensions of %1</source>
        <translation>Estensioni di %1</translation>
    </message>
    <message>
        <source>Machines that already run get a change by a rolling upgrade.</source>
        <translation>Le macchine già in esecuzione ricevono la modifica con un aggiornamento progressivo.</translation>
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
        <source>The castle is offline, so this is Castello&apos;s own list.</source>
        <translation>Il castello è offline, quindi questo è l&apos;elenco di Castello.</translation>
    </message>
    <message>
        <source>Asking the Image Factory…</source>
        <translation>Richiesta all’Image Factory…</translation>
    </message>
    <message>
        <source>The Image Factory&apos;s list for Talos %1.</source>
        <translation>L&apos;elenco della Image Factory per Talos %1.</translation>
    </message>
    <message>
        <source>The Image Factory did not answer, so this is Castello&apos;s own list.</source>
        <translation>La Image Factory non ha risposto, quindi questo è l&apos;elenco di Castello.</translation>
    </message>
    <message>
        <source>Not in this list</source>
        <translation>Non è in questo elenco</translation>
    </message>
</context>
<context>
    <name>castello::FieldRow</name>
    <message>
        <source>Reset %1</source>
        <translation>Reimposta %1</translation>
    </message>
    <message>
        <source>Back to %1 of %2</source>
        <translation>Torna a %1 di %2</translation>
    </message>
    <message>
        <source>only here; %1 in %2</source>
        <translation>solo qui; %1 in %2</translation>
    </message>
    <message>
        <source>inherited from %1</source>
        <translation>ereditato da %1</translation>
    </message>
    <message>
        <source>Name of the disk</source>
        <translation>Nome del disco</translation>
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
        <source>Saves a copy with an identity of its own, so that it claims no machine of this one</source>
        <translation>Salva una copia con un&apos;identità propria, in modo che non rivendichi nessuna macchina di questo castello</translation>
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
        <source>What is not saved is lost.</source>
        <translation>Ciò che non viene salvato va perso.</translation>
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
        <source>This copy has an identity of its own: the machines of the original stay the original&apos;s, and deploying this one makes new ones.</source>
        <translation>Questa copia ha un&apos;identità propria: le macchine dell&apos;originale restano dell&apos;originale e il deploy di questa copia ne crea di nuove.</translation>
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
        <source>“%1” holds a castle that can be read, and would be replaced. Nothing can be deployed from the text as it is; the problems say where it is wrong.</source>
        <translation>“%1” contiene un castello leggibile, che verrebbe sostituito. Dal testo così com&apos;è non si può eseguire alcun deploy; i problemi dicono dove è sbagliato.</translation>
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
        <source>The castle in that file is lost.</source>
        <translation>Il castello in quel file andrà perso.</translation>
    </message>
    <message>
        <source>&amp;Replace it</source>
        <translation>&amp;Sostituiscilo</translation>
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
        <source>&amp;Leave</source>
        <translation>&amp;Lascia</translation>
    </message>
    <message>
        <source>&amp;Stay</source>
        <translation>&amp;Resta</translation>
    </message>
</context>
<context>
    <name>castello::FileGuard</name>
    <message>
        <source>“%1” is not there any more. Save to write it again.</source>
        <translation>“%1” non c&apos;è più. Salva per scriverlo di nuovo.</translation>
    </message>
    <message>
        <source>“%1” was changed by another program, and here too. Which version do you want to keep?</source>
        <translation>“%1” è stato modificato da un altro programma, e anche qui. Quale versione tieni?</translation>
    </message>
    <message>
        <source>“%1” was changed by another program.</source>
        <translation>“%1” è stato modificato da un altro programma.</translation>
    </message>
    <message>
        <source>Co&amp;mpare</source>
        <translation>Confro&amp;nta</translation>
    </message>
    <message>
        <source>&amp;Keep mine</source>
        <translation>Man&amp;tieni il mio</translation>
    </message>
    <message>
        <source>The file and what is drawn here</source>
        <translation>Il file e ciò che è disegnato qui</translation>
    </message>
    <message>
        <source>Lines with − are only in the file, lines with + are only here.</source>
        <translation>Le righe con − sono solo nel file, le righe con + sono solo qui.</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>&amp;Chiudi</translation>
    </message>
    <message>
        <source>Re&amp;load, dropping mine</source>
        <translation>&amp;Ricarica, scartando il mio</translation>
    </message>
    <message>
        <source>Re&amp;load</source>
        <translation>&amp;Ricarica</translation>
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
        <source>Edits since the last deploy</source>
        <translation>Modifiche dall&apos;ultimo deploy</translation>
    </message>
    <message>
        <source>Its other files</source>
        <translation>Gli altri suoi file</translation>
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
        <source>What is shown of the file</source>
        <translation>Che cosa viene mostrato del file</translation>
    </message>
    <message>
        <source>Puts the placeholders back</source>
        <translation>Rimette i segnaposto</translation>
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
        <source>Lines</source>
        <translation>Righe</translation>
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
        <source>Flux cannot read from “%1”; write gitops.workloads.remote as ssh://git@HOST/OWNER/NAME or https://….</source>
        <translation>Flux non può leggere da “%1”; scrivi gitops.workloads.remote come ssh://git@HOST/OWNER/NAME o https://….</translation>
    </message>
    <message>
        <source>what was fetched as Flux %1 is something else; see that no proxy stands between</source>
        <translation>quello che è stato scaricato come Flux %1 è altro; controlla che non ci sia un proxy in mezzo</translation>
    </message>
    <message>
        <source>there is no release %1 of Flux; correct versions.flux</source>
        <translation>non esiste la versione %1 di Flux; correggi versions.flux</translation>
    </message>
    <message>
        <source>Flux %1 cannot be fetched from %2 now; try again later</source>
        <translation>Flux %1 non si può scaricare da %2 adesso; riprova più tardi</translation>
    </message>
    <message>
        <source>The castle has %1 but locks no version of it; set %2.</source>
        <translation>Il castello ha %1 ma non ne blocca la versione; imposta %2.</translation>
    </message>
</context>
<context>
    <name>castello::FluxCommands</name>
    <message>
        <source>Reconciles the selected part, or everything, with the workloads repository</source>
        <translation>Riconcilia la parte selezionata, o tutto, con il repository dei workload</translation>
    </message>
    <message>
        <source>Suspends reconciliation of the selected part, or of everything</source>
        <translation>Sospende la riconciliazione della parte selezionata, o di tutto</translation>
    </message>
    <message>
        <source>The castle has no Flux</source>
        <translation>Il castello non ha Flux</translation>
    </message>
    <message>
        <source>Flux manages nothing yet: deploy first</source>
        <translation>Flux non gestisce ancora nulla: fai prima il deploy</translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
        <translation>Attendi la fine dell&apos;esecuzione in corso, o interrompila</translation>
    </message>
    <message>
        <source>Reconciled: %1</source>
        <translation>Riconciliato: %1</translation>
    </message>
    <message>
        <source>Suspended: %1</source>
        <translation>Sospeso: %1</translation>
    </message>
    <message>
        <source>Resumed: %1</source>
        <translation>Ripreso: %1</translation>
    </message>
    <message>
        <source>Flux has not answered yet</source>
        <translation>Flux non ha ancora risposto</translation>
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
        <source>Shows how the selected part, or everything Flux manages, differs from the workloads repository; changes nothing</source>
        <translation>Mostra le differenze tra la parte selezionata, o tutto ciò che Flux gestisce, e il repository dei workload; non cambia nulla</translation>
    </message>
    <message>
        <source>The cluster differs from Git:
%1</source>
        <translation>Il cluster è diverso da Git:
%1</translation>
    </message>
    <message>
        <source>In sync with Git, as far as compared:
%1</source>
        <translation>Allineato a Git, per quanto si è potuto confrontare:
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
        <source>Resumes the selected part, or everything</source>
        <translation>Riprende la parte selezionata, o tutto</translation>
    </message>
    <message>
        <source>In sync with Git: %1</source>
        <translation>Allineato a Git: %1</translation>
    </message>
</context>
<context>
    <name>castello::Gestures</name>
    <message>
        <source>A host stands by itself; drop it on the background</source>
        <translation>Un host sta da solo; rilascialo sullo sfondo</translation>
    </message>
    <message>
        <source>Add host %1</source>
        <translation>Aggiungi host %1</translation>
    </message>
    <message>
        <source>A network stands by itself; drop it on the background</source>
        <translation>Una rete sta da sola; rilasciala sullo sfondo</translation>
    </message>
    <message>
        <source>Add network %1</source>
        <translation>Aggiungi rete %1</translation>
    </message>
    <message>
        <source>Machines go onto a host, a network or the background</source>
        <translation>Le macchine vanno su un host, una rete o lo sfondo</translation>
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
        <source>There can be only one of these</source>
        <translation>Di questi può essercene uno solo</translation>
    </message>
    <message>
        <source>A cluster has one group of control planes; change how many they are</source>
        <translation>Un cluster ha un solo gruppo di control plane; modificane il numero</translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation>Duplica %1</translation>
    </message>
    <message>
        <source>It is there already; there can be one</source>
        <translation>C&apos;è già; può essercene uno solo</translation>
    </message>
    <message>
        <source>Add Longhorn</source>
        <translation>Aggiungi Longhorn</translation>
    </message>
    <message>
        <source>A load balancer hands out addresses of a network; add one first</source>
        <translation>Un load balancer assegna indirizzi di una rete; aggiungi prima una rete</translation>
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
        <source>Add repository</source>
        <translation>Aggiungi repository</translation>
    </message>
    <message>
        <source>Both repositories are there already</source>
        <translation>Entrambi i repository ci sono già</translation>
    </message>
    <message>
        <source>Only machines are connected to a network</source>
        <translation>Solo le macchine si collegano a una rete</translation>
    </message>
    <message>
        <source>That is not a network; end the connection on one</source>
        <translation>Questa non è una rete; termina il collegamento su una rete</translation>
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
        <source>Only a group of machines has a number</source>
        <translation>Solo un gruppo di macchine ha un numero</translation>
    </message>
    <message numerus="yes">
        <source>A group has up to %n machine(s)</source>
        <translation>
            <numerusform>Un gruppo ha al massimo %n macchina</numerusform>
            <numerusform>Un gruppo ha al massimo %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>Set %1 to %2</source>
        <comment>a group to a number of machines</comment>
        <translation>Imposta %1 a %2</translation>
    </message>
    <message>
        <source>Only machines go on a host</source>
        <translation>Solo le macchine stanno su un host</translation>
    </message>
    <message>
        <source>There is no provider “%1”</source>
        <translation>Il provider “%1” non esiste</translation>
    </message>
    <message>
        <source>“%1” is on %2 already</source>
        <translation>“%1” è già su %2</translation>
    </message>
    <message>
        <source>Place %1 on %2</source>
        <translation>Colloca %1 su %2</translation>
    </message>
    <message>
        <source>The castle itself cannot be removed; make a new one instead</source>
        <translation>Il castello stesso non si può rimuovere; creane piuttosto uno nuovo</translation>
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
        <source>A cloud stands by itself; drop it on the background</source>
        <translation>Un cloud sta da solo; rilascialo sullo sfondo</translation>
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
        <source>Add a frame</source>
        <translation>Aggiungi una cornice</translation>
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
    <message>
        <source>The castle already has these items, and can have only one of each</source>
        <translation>Il castello ha già questi elementi, e può averne uno solo per tipo</translation>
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
        <source>Machines connect to a network</source>
        <translation>Le macchine si connettono a una rete</translation>
    </message>
    <message>
        <source>A network connects to machines</source>
        <translation>Una rete si connette alle macchine</translation>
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
        <source>Monitoring connects to Traefik for a host name</source>
        <translation>Il monitoraggio si connette a Traefik per avere un nome host</translation>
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
        <source>Remove a line of %1</source>
        <translation>Rimuovi una linea di %1</translation>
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
        <source>For</source>
        <comment>how long</comment>
        <translation>Da</translation>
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
        <source>From %1 to %2.</source>
        <translation>Da %1 a %2.</translation>
    </message>
    <message>
        <source>Default: %1.</source>
        <translation>Predefinito: %1.</translation>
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
        <source>What</source>
        <comment>kind of run</comment>
        <translation>Che cosa</translation>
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
</context>
<context>
    <name>castello::HistoryPanel</name>
    <message>
        <source>The last run did not finish</source>
        <translation>L&apos;ultima esecuzione non è stata completata</translation>
    </message>
    <message>
        <source>Resume checks the state, shows what is left, asks, and continues.</source>
        <translation>Riprendi verifica lo stato, mostra che cosa resta, chiede conferma e prosegue.</translation>
    </message>
    <message>
        <source>No run yet</source>
        <translation>Ancora nessuna esecuzione</translation>
    </message>
    <message>
        <source>Every deploy and destroy of this castle is kept here, with how long each step took.</source>
        <translation>Qui si conservano tutti i deploy e le distruzioni di questo castello, con la durata di ogni passo.</translation>
    </message>
    <message>
        <source>Earlier runs</source>
        <translation>Esecuzioni precedenti</translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation>Ri&amp;prendi…</translation>
    </message>
</context>
<context>
    <name>castello::Http</name>
    <message>
        <source>%1 redirects in a loop; try again later.</source>
        <translation>%1 reindirizza in loop; riprova più tardi.</translation>
    </message>
    <message>
        <source>it has no address yet</source>
        <translation>non ha ancora un indirizzo</translation>
    </message>
</context>
<context>
    <name>castello::IdentityCommands</name>
    <message>
        <source>Copy my age identit&amp;y</source>
        <translation>Copia la mia &amp;identità age</translation>
    </message>
    <message>
        <source>Puts the key that opens your castles&apos; secrets on the clipboard, to keep it in a safe place</source>
        <translation>Mette negli appunti la chiave che apre i segreti dei tuoi castelli, per conservarla in un luogo sicuro</translation>
    </message>
    <message>
        <source>An age identity was made for you and is in %1 only. It opens the secrets of your castles: whoever loses it loses them. Keep a copy, for example in a password manager.</source>
        <translation>È stata creata per te un&apos;identità age, conservata soltanto qui: %1. Apre i segreti dei tuoi castelli: chi la perde, perde anche quelli. Conservane una copia, per esempio in un gestore di password.</translation>
    </message>
    <message>
        <source>Copy the &amp;identity</source>
        <translation>Copia l&apos;&amp;identità</translation>
    </message>
    <message>
        <source>Your age identity is on the clipboard: paste it where it is safe, then copy something else.</source>
        <translation>La tua identità age è negli appunti: incollala in un luogo sicuro, poi copia qualcos&apos;altro.</translation>
    </message>
    <message>
        <source>There is no age identity in %1 yet: connecting to %2 makes one.</source>
        <translation>Qui non c&apos;è ancora un&apos;identità age (%1): la crea il collegamento a %2.</translation>
    </message>
</context>
<context>
    <name>castello::Import</name>
    <message>
        <source>has no counterpart in a castle; a patch may say it</source>
        <translation>non ha un corrispondente in un castello; si può esprimere con una patch</translation>
    </message>
    <message>
        <source>the castle brings no pod network; have Flux install yours</source>
        <translation>il castello non porta una rete per i pod; fai installare la tua da Flux</translation>
    </message>
    <message>
        <source>a castle has further networks of its own; add one, and addresses in it to the group</source>
        <translation>un castello ha altre reti proprie; aggiungine una, e al gruppo i suoi indirizzi</translation>
    </message>
    <message>
        <source>a VM has plain cards: bonds, bridges and VLANs are the host&apos;s</source>
        <translation>una VM ha schede semplici: bond, bridge e VLAN sono dell’host</translation>
    </message>
    <message>
        <source>is no address of a Kubernetes API</source>
        <translation>non è l’indirizzo di un’API di Kubernetes</translation>
    </message>
    <message>
        <source>the API of a castle has port 6443</source>
        <translation>l’API di un castello ha la porta 6443</translation>
    </message>
    <message>
        <source>a step of a JSON patch that is no merge: %1 %2</source>
        <translation>un passo di una JSON patch che non è un’unione: %1 %2</translation>
    </message>
    <message>
        <source>name the file %1 as well, to take it along</source>
        <translation>indica anche il file %1, per portarlo con sé</translation>
    </message>
    <message>
        <source>is no YAML: %1</source>
        <translation>non è YAML: %1</translation>
    </message>
    <message>
        <source>has no counterpart in a castle</source>
        <translation>non ha un corrispondente in un castello</translation>
    </message>
    <message>
        <source>a secret in clear: make a new one in Proxmox, and keep it with castello secret set %1</source>
        <translation>un segreto in chiaro: creane uno nuovo in Proxmox e conservalo con castello secret set %1</translation>
    </message>
    <message>
        <source>is no address; castles have static ones</source>
        <translation>non è un indirizzo; i castelli li hanno statici</translation>
    </message>
    <message>
        <source>belongs to the old hardware; the castle says disks and networks</source>
        <translation>appartiene al vecchio hardware; dischi e reti li dice il castello</translation>
    </message>
    <message>
        <source>is no part of a machine config</source>
        <translation>non è parte di una machine config</translation>
    </message>
    <message>
        <source>may be a secret, and a castle is no place for one; look at it, and write a patch if it is none</source>
        <translation>può essere un segreto, e un castello non è il posto per i segreti; guardalo, e scrivi una patch se non lo è</translation>
    </message>
    <message>
        <source>a machine has one address in each network</source>
        <translation>una macchina ha un indirizzo in ogni rete</translation>
    </message>
    <message>
        <source>a castle has the default route only</source>
        <translation>un castello ha solo la route predefinita</translation>
    </message>
    <message>
        <source>is nested too deep</source>
        <translation>è annidato troppo in profondità</translation>
    </message>
    <message>
        <source>a castle has %1 to %2</source>
        <translation>un castello ha da %1 a %2</translation>
    </message>
    <message>
        <source>is no name of a host</source>
        <translation>non è il nome di un host</translation>
    </message>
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
        <source>no file says it; names speak for it</source>
        <translation>nessun file lo dice; lo suggeriscono i nomi</translation>
    </message>
    <message>
        <source>no file says it, nor does a name; look at it</source>
        <translation>non lo dice né un file né un nome; controllalo</translation>
    </message>
    <message>
        <source>a DHCP server lent them, and they are static now; keep it from giving them to others</source>
        <translation>li ha assegnati un server DHCP, e ora sono statici; impediscigli di darli ad altri</translation>
    </message>
    <message>
        <source>was encrypted, and stands in the castle in clear</source>
        <translation>era cifrato, e nel castello sta in chiaro</translation>
    </message>
    <message>
        <source>the VMIDs of a group follow its addresses; a VM that is adopted keeps its own</source>
        <translation>i VMID di un gruppo seguono i suoi indirizzi; una VM adottata tiene il proprio</translation>
    </message>
    <message>
        <source>no file tells it</source>
        <translation>nessun file lo dice</translation>
    </message>
    <message>
        <source>the machines of a network share this value</source>
        <translation>le macchine di una rete hanno lo stesso valore</translation>
    </message>
    <message>
        <source>some machines have it, and all get it</source>
        <translation>alcune macchine lo hanno, e tutte lo ricevono</translation>
    </message>
    <message>
        <source>no machine has this address; where a load balancer has it, set loadBalancer instead</source>
        <translation>nessuna macchina ha questo indirizzo; se lo ha un load balancer, imposta invece loadBalancer</translation>
    </message>
    <message>
        <source>is one machine&apos;s own address, and gone with it; the castle has one for all control planes</source>
        <translation>è l’indirizzo di una sola macchina, e sparisce con essa; il castello ne ha uno per tutti i control plane</translation>
    </message>
    <message>
        <source>the castle&apos;s endpoint is the virtual address; this one stays in the certificates</source>
        <translation>l’endpoint del castello è l’indirizzo virtuale; questo resta nei certificati</translation>
    </message>
    <message>
        <source>no file tells its size</source>
        <translation>nessun file ne indica la dimensione</translation>
    </message>
    <message>
        <source>no file tells a static one</source>
        <translation>nessun file ne indica uno statico</translation>
    </message>
    <message>
        <source>the newest that has the settings where these files have them</source>
        <translation>il più recente che ha le impostazioni dove le hanno questi file</translation>
    </message>
    <message>
        <source>the configs are most like it</source>
        <translation>le configurazioni gli somigliano di più</translation>
    </message>
    <message>
        <source>machine config</source>
        <translation>machine config</translation>
    </message>
    <message>
        <source>the configs have documents of a later Talos</source>
        <translation>le configurazioni hanno documenti di un Talos più recente</translation>
    </message>
    <message>
        <source>Castello makes castles of v1.%1 to v1.%2</source>
        <translation>Castello crea castelli dalla v1.%1 alla v1.%2</translation>
    </message>
    <message>
        <source>Talos %1 does not run it</source>
        <translation>Talos %1 non lo esegue</translation>
    </message>
    <message>
        <source>the image has %1, which a castle has for Longhorn; set the version that runs</source>
        <translation>l’immagine ha %1, che un castello ha per Longhorn; imposta la versione in uso</translation>
    </message>
    <message>
        <source>the castle says this in a way of its own</source>
        <translation>il castello lo esprime in un altro modo</translation>
    </message>
    <message>
        <source>is not built into the image of a castle</source>
        <translation>non viene incluso nell’immagine di un castello</translation>
    </message>
    <message>
        <source>was encrypted, and a castle is in clear</source>
        <translation>era cifrato, e un castello è in chiaro</translation>
    </message>
    <message>
        <source>is a template; render it, and import what comes of it</source>
        <translation>è un template; fanne il rendering e importa il risultato</translation>
    </message>
    <message>
        <source>is none of the files that are imported</source>
        <translation>non è uno dei file che si importano</translation>
    </message>
    <message>
        <source>is empty</source>
        <translation>è vuoto</translation>
    </message>
    <message>
        <source>is no part of the Terraform project that has the VMs</source>
        <translation>non fa parte del progetto Terraform che ha le VM</translation>
    </message>
    <message>
        <source>is Terraform as JSON; name the state</source>
        <translation>è Terraform in JSON; indica lo state</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>riga %1: %2</translation>
    </message>
    <message>
        <source>there is no age key</source>
        <translation>non c’è una chiave age</translation>
    </message>
    <message>
        <source>only what stands in clear is read: %1</source>
        <translation>si legge solo ciò che è in chiaro: %1</translation>
    </message>
    <message>
        <source>is encrypted, and no key at hand opens it</source>
        <translation>è cifrato, e nessuna chiave a disposizione lo apre</translation>
    </message>
    <message>
        <source>lies in a vault</source>
        <translation>si trova in un vault</translation>
    </message>
    <message>
        <source>is an expression of a template; import what it renders to</source>
        <translation>è un’espressione di un template; importa il suo risultato</translation>
    </message>
    <message>
        <source>no talenv.yaml that can be read gives %1 a value</source>
        <translation>nessun talenv.yaml leggibile dà un valore a %1</translation>
    </message>
    <message>
        <source>%1 says otherwise, and goes first</source>
        <translation>%1 dice altro, e ha la precedenza</translation>
    </message>
    <message>
        <source>is no machine of the living cluster</source>
        <translation>non è una macchina del cluster in funzione</translation>
    </message>
    <message>
        <source>%1 has this address too</source>
        <translation>anche %1 ha questo indirizzo</translation>
    </message>
    <message>
        <source>These are several clusters: %1. Name the files of one</source>
        <translation>Questi sono più cluster: %1. Indica i file di uno solo</translation>
    </message>
    <message>
        <source>These files have more than %1 machines; import a part of them</source>
        <translation>Questi file hanno più di %1 macchine; importane una parte</translation>
    </message>
    <message>
        <source>line %1 is nested deeper than %2 levels; take locals for its parts</source>
        <translation>la riga %1 è annidata oltre %2 livelli; usa dei locals per le sue parti</translation>
    </message>
    <message>
        <source>line %1 is no Terraform: %2 was expected</source>
        <translation>la riga %1 non è Terraform: era atteso %2</translation>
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
        <source>the “}” of this block</source>
        <translation>il “}” di questo blocco</translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation>il termine della riga</translation>
    </message>
    <message>
        <source>a value is not of the type that is needed</source>
        <translation>un valore non è del tipo richiesto</translation>
    </message>
    <message>
        <source>there is no member or item “%1”</source>
        <translation>non c’è un membro o elemento “%1”</translation>
    </message>
    <message>
        <source>%1.%2 is known after an apply only; name the state</source>
        <translation>%1.%2 si conosce solo dopo un apply; indica lo state</translation>
    </message>
    <message>
        <source>the result is no number</source>
        <translation>il risultato non è un numero</translation>
    </message>
    <message>
        <source>“%1” is not declared</source>
        <translation>“%1” non è dichiarato</translation>
    </message>
    <message>
        <source>Castello does not work out %1(); name the state</source>
        <translation>Castello non calcola %1(); indica lo state</translation>
    </message>
    <message>
        <source>%1() does not take these arguments</source>
        <translation>%1() non accetta questi argomenti</translation>
    </message>
    <message>
        <source>no “%1”</source>
        <translation>nessun “%1”</translation>
    </message>
    <message>
        <source>a closing quotation mark</source>
        <translation>il segno che chiude le virgolette</translation>
    </message>
    <message>
        <source>a line “%1” below</source>
        <translation>più sotto “%1” su una riga</translation>
    </message>
    <message>
        <source>n, r, t, u, &quot; or \ after the \</source>
        <translation>n, r, t, u, &quot; oppure \ dopo \</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>un valore</translation>
    </message>
    <message>
        <source>the value is too large or too deep</source>
        <translation>il valore è troppo grande o troppo profondo</translation>
    </message>
    <message>
        <source>%1: a machine has more than %2 documents and patches; import fewer</source>
        <translation>%1: una macchina ha più di %2 documenti e patch; importane meno</translation>
    </message>
    <message>
        <source>%1 has every value</source>
        <translation>%1 ha tutti i valori</translation>
    </message>
    <message>
        <source>%1 cannot be imported: %2</source>
        <translation>%1 non si può importare: %2</translation>
    </message>
    <message>
        <source>There is no machine in these files; name Talos machine configs, a talconfig.yaml or topf.yaml, or a Terraform project or state with VMs of Proxmox VE</source>
        <translation>In questi file non c’è nessuna macchina; indica configurazioni di macchine Talos, un talconfig.yaml o topf.yaml, oppure un progetto o uno state di Terraform con VM di Proxmox VE</translation>
    </message>
    <message>
        <source>No machine could be read:</source>
        <translation>Non si è potuta leggere nessuna macchina:</translation>
    </message>
    <message>
        <source>Read</source>
        <translation>Letto</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>Ipotizzato</translation>
    </message>
    <message>
        <source>Left out</source>
        <translation>Tralasciato</translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation>Saltato</translation>
    </message>
    <message>
        <source>for a second family set cluster.dualStack, and ipv6 of the network</source>
        <translation>per una seconda famiglia imposta cluster.dualStack, e ipv6 della rete</translation>
    </message>
    <message>
        <source>may have extensions that a castle&apos;s image lacks</source>
        <translation>può avere estensioni che mancano all’immagine di un castello</translation>
    </message>
    <message>
        <source>is a template whose line %1, {{ %2 }}, is not worked out; import what “topf render” writes</source>
        <translation>è un template la cui riga %1, {{ %2 }}, non viene calcolata; importa ciò che scrive “topf render”</translation>
    </message>
    <message>
        <source>is no role of Talos</source>
        <translation>non è un ruolo di Talos</translation>
    </message>
    <message>
        <source>is of another cluster, %1</source>
        <translation>è di un altro cluster, %1</translation>
    </message>
    <message>
        <source>names none of its contexts; choose one with “talosctl config context”</source>
        <translation>non indica nessuno dei suoi contesti; scegline uno con “talosctl config context”</translation>
    </message>
    <message>
        <source>other files tell the machines; to ask the machines themselves, import --from-cluster</source>
        <translation>le macchine sono descritte in altri file; per chiedere alle macchine stesse, importa con --from-cluster</translation>
    </message>
    <message>
        <source>this config is of a role, and no file tells its machines</source>
        <translation>questa configurazione è di un ruolo, e nessun file ne indica le macchine</translation>
    </message>
    <message>
        <source>other files tell the config of its machines</source>
        <translation>la configurazione delle sue macchine è in altri file</translation>
    </message>
    <message>
        <source>is a patch of which no file says whose it is; it can be named in patches of the castle</source>
        <translation>è una patch di cui nessun file dice di chi sia; si può indicare nelle patch del castello</translation>
    </message>
    <message>
        <source>by its name a layer of every machine</source>
        <translation>a giudicare dal nome, un layer di ogni macchina</translation>
    </message>
    <message>
        <source>by its name a layer of the control planes</source>
        <translation>a giudicare dal nome, un layer dei control plane</translation>
    </message>
    <message>
        <source>by its name a layer of the workers</source>
        <translation>a giudicare dal nome, un layer dei worker</translation>
    </message>
    <message numerus="yes">
        <source>%n variable(s)</source>
        <translation>
            <numerusform>%n variabile</numerusform>
            <numerusform>%n variabili</numerusform>
        </translation>
    </message>
    <message>
        <source>no program is run; for its machines import --from-cluster</source>
        <translation>non viene eseguito nessun programma; per le sue macchine importa con --from-cluster</translation>
    </message>
    <message>
        <source>%1 is the address of none of the VMs</source>
        <translation>%1 non è l’indirizzo di nessuna delle VM</translation>
    </message>
    <message>
        <source>%1 is not among the files</source>
        <translation>%1 non è tra i file</translation>
    </message>
    <message>
        <source>%1 needs itself</source>
        <translation>%1 dipende da sé stesso</translation>
    </message>
    <message>
        <source>%1 is not on this computer; name the state</source>
        <translation>%1 non è su questo computer; indica lo state</translation>
    </message>
    <message>
        <source>no file gives var.%1 a value; name the .tfvars</source>
        <translation>nessun file dà un valore a var.%1; indica il .tfvars</translation>
    </message>
    <message>
        <source>its sources are not among the files; name the folder that holds both, or the state</source>
        <translation>i suoi sorgenti non sono tra i file; indica la cartella che contiene entrambi, oppure lo state</translation>
    </message>
    <message>
        <source>is no VM, and is not read</source>
        <translation>non è una VM, e non viene letto</translation>
    </message>
    <message>
        <source>The Terraform project is too much to work out; import what “tofu show -json” prints</source>
        <translation>Il progetto Terraform è troppo complesso da valutare; importa ciò che stampa “tofu show -json”</translation>
    </message>
    <message>
        <source>is one of several files of variables; name only the one that counts</source>
        <translation>è uno di più file di variabili; indica solo quello che vale</translation>
    </message>
    <message>
        <source>a .tfvars has plain values only</source>
        <translation>un .tfvars ha solo valori semplici</translation>
    </message>
    <message>
        <source>%1 cannot be imported: line %2 is no JSON; write it anew with “tofu show -json”</source>
        <translation>%1 non si può importare: la riga %2 non è JSON; riscrivilo con “tofu show -json”</translation>
    </message>
    <message>
        <source>is an encrypted state; import what “tofu show -json” prints</source>
        <translation>è uno state cifrato; importa ciò che stampa “tofu show -json”</translation>
    </message>
    <message>
        <source>is a state without a VM of Proxmox VE</source>
        <translation>è uno state senza VM di Proxmox VE</translation>
    </message>
    <message>
        <source>is larger than %1 MiB, which is the most that is imported</source>
        <translation>è più grande di %1 MiB, il massimo che si importa</translation>
    </message>
    <message>
        <source>The import was stopped</source>
        <translation>L’importazione è stata fermata</translation>
    </message>
    <message>
        <source>is a link that is not followed</source>
        <translation>è un collegamento che non viene seguito</translation>
    </message>
    <message>
        <source>These are more than %1 files or %2 MiB; name the folder of one cluster</source>
        <translation>Sono più di %1 file o %2 MiB; indica la cartella di un solo cluster</translation>
    </message>
    <message>
        <source>“%1” is no file that can be read; name the files to import</source>
        <translation>“%1” non è un file leggibile; indica i file da importare</translation>
    </message>
    <message>
        <source>no control plane answers; only those have the cluster&apos;s secrets</source>
        <translation>nessun control plane risponde; solo quelli hanno i segreti del cluster</translation>
    </message>
    <message>
        <source>is sensitive, or not known without Terraform</source>
        <translation>è un dato sensibile, o non si conosce senza Terraform</translation>
    </message>
    <message>
        <source>has a login in it, and a castle is no place for one</source>
        <translation>contiene delle credenziali, e un castello non è il loro posto</translation>
    </message>
    <message>
        <source>The castle would be larger than %1 MiB; import without the largest patches</source>
        <translation>Il castello supererebbe %1 MiB; importa senza le patch più grandi</translation>
    </message>
    <message>
        <source>a castle&apos;s installer is of the Image Factory</source>
        <translation>l&apos;installer di un castello viene dall&apos;Image Factory</translation>
    </message>
    <message>
        <source>is no address</source>
        <translation>non è un indirizzo</translation>
    </message>
    <message>
        <source>a taint is encrypted or unresolved; write it into the group</source>
        <translation>un taint è cifrato o non risolto; scrivilo nel gruppo</translation>
    </message>
    <message>
        <source>nothing says which VM gets which of these configs</source>
        <translation>nulla dice quale VM riceve quale di queste configurazioni</translation>
    </message>
    <message>
        <source>%1 is sensitive, and a castle is in clear</source>
        <translation>%1 è un dato sensibile, e un castello è in chiaro</translation>
    </message>
    <message>
        <source>a further disk has no size; name it in dataDisks of the group</source>
        <translation>un altro disco non ha dimensione; indicala in dataDisks del gruppo</translation>
    </message>
    <message>
        <source>an OpenTofu project does not have them; its README.md names all that is to be added</source>
        <translation>un progetto OpenTofu non li contiene; il suo README.md elenca tutto ciò che va aggiunto</translation>
    </message>
    <message>
        <source>it is not there; bring it back, or take it out of %1</source>
        <translation>non c’è; ripristinalo, o toglilo da %1</translation>
    </message>
    <message>
        <source>without them a deploy makes another cluster; bring them along with the command “secrets import”</source>
        <translation>senza di essi un deploy crea un altro cluster; importali con il comando “secrets import”</translation>
    </message>
    <message>
        <source>a new one, so no existing VM belongs to this cluster; see the command “adopt”, or where Castello made them, set the id from their notes</source>
        <translation>uno nuovo, quindi nessuna VM esistente appartiene al castello; vedi il comando “adopt” oppure, se le ha create Castello, imposta l&apos;id dalle loro note</translation>
    </message>
    <message>
        <source>no gateway is known; write the address of your router</source>
        <translation>nessun gateway noto; scrivi l&apos;indirizzo del tuo router</translation>
    </message>
    <message>
        <source>the addresses of a group follow each other, and IPv6 addresses end like the IPv4 ones</source>
        <translation>gli indirizzi di un gruppo sono consecutivi, e quelli IPv6 terminano come quelli IPv4</translation>
    </message>
    <message>
        <source>is the same machine as %1, by the end of its name</source>
        <translation>è la stessa macchina di %1, in base alla parte finale del nome</translation>
    </message>
    <message>
        <source>this VM matches no node by name or address</source>
        <translation>questa VM non corrisponde a nessun nodo per nome o indirizzo</translation>
    </message>
    <message>
        <source>a castle encrypts disks by nodeID, a KMS, or a TPM with Secure Boot; see cluster.diskEncryption</source>
        <translation>un castello cifra i dischi con nodeID, un KMS o un TPM con Secure Boot; vedi cluster.diskEncryption</translation>
    </message>
    <message>
        <source>is not an official extension</source>
        <translation>non è un&apos;estensione ufficiale</translation>
    </message>
    <message>
        <source>is encrypted, unresolved or a secret</source>
        <translation>è cifrato, non risolto o un segreto</translation>
    </message>
    <message>
        <source>a device needs a resource mapping in Proxmox; name that in pciDevices or usbDevices</source>
        <translation>un dispositivo richiede una mappatura di risorse in Proxmox; indicala in pciDevices o usbDevices</translation>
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
        <source>Makes a castle of a cluster&apos;s files: machine configs, a talosconfig, talhelper, topf, Terraform</source>
        <translation>Crea un castello dai file di un cluster: configurazioni delle macchine, un talosconfig, talhelper, topf, Terraform</translation>
    </message>
    <message>
        <source>Import a fol&amp;der…</source>
        <translation>Importa &amp;una cartella…</translation>
    </message>
    <message>
        <source>Makes a castle of all that a cluster&apos;s folder holds</source>
        <translation>Crea un castello da tutto ciò che contiene la cartella di un cluster</translation>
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
        <source>Reading the files…</source>
        <translation>Lettura dei file…</translation>
    </message>
    <message>
        <source>Asking the machines…</source>
        <translation>Interrogazione delle macchine…</translation>
    </message>
    <message>
        <source>S&amp;top the import</source>
        <translation>Fer&amp;ma l’importazione</translation>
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
        <source>What was read, assumed and left out</source>
        <translation>Ciò che è stato letto, ipotizzato e tralasciato</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Cosa</translation>
    </message>
    <message>
        <source>Was</source>
        <translation>Era</translation>
    </message>
    <message>
        <source>In the castle</source>
        <translation>Nel castello</translation>
    </message>
    <message>
        <source>From</source>
        <translation>Da</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Perché</translation>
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
        <source>&amp;Ask the machines</source>
        <translation>Interroga le &amp;macchine</translation>
    </message>
    <message>
        <source>Reads from the machines that the talosconfig leads to, and changes nothing there</source>
        <translation>Legge dalle macchine a cui porta il talosconfig, senza cambiarvi nulla</translation>
    </message>
</context>
<context>
    <name>castello::InspectorPanel</name>
    <message>
        <source>D&amp;uplicate</source>
        <translation>D&amp;uplica</translation>
    </message>
    <message>
        <source>Takes %1 out of the castle; can be undone</source>
        <translation>Toglie %1 dal castello; si può annullare</translation>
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
        <source>Shows it in the provider&apos;s own web interface, in the browser</source>
        <translation>Lo mostra nell&apos;interfaccia web del provider, nel browser</translation>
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
        <source>The text of the castle cannot be read now. Correct it in Code, then edit here again.</source>
        <translation>Il testo del castello ora non è leggibile. Correggilo in Codice, poi torna a modificare qui.</translation>
    </message>
    <message>
        <source>Write the Hugo site&apos;s files…</source>
        <translation>Scrivi i file del sito Hugo…</translation>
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
        <source>the journal in %1 cannot be written, so nothing more is started; make room there, or make the folder writable, and run again</source>
        <translation>il journal in %1 non si può scrivere, quindi non viene avviato altro; libera spazio o rendi scrivibile la cartella, poi esegui di nuovo</translation>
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
        <source>“%1” is no key store; there are keychain, environment and file:PATH</source>
        <translation>“%1” non è un archivio delle chiavi; esistono keychain, environment e file:PERCORSO</translation>
    </message>
</context>
<context>
    <name>castello::KubeconfigCommand</name>
    <message>
        <source>Save the &amp;kubeconfig…</source>
        <translation>Salva il &amp;kubeconfig…</translation>
    </message>
    <message>
        <source>Writes the file that kubectl needs to reach the cluster: a secret</source>
        <translation>Scrive il file che serve a kubectl per raggiungere il cluster: un segreto</translation>
    </message>
    <message>
        <source>Save the kubeconfig</source>
        <translation>Salva il kubeconfig</translation>
    </message>
    <message>
        <source>Only you can read it. Try it: kubectl --kubeconfig %1 get nodes</source>
        <translation>Solo tu puoi leggerlo. Per provarlo: kubectl --kubeconfig %1 get nodes</translation>
    </message>
</context>
<context>
    <name>castello::Lab</name>
    <message>
        <source>Nothing answers at %1 port %2 in the lab.</source>
        <translation>Nel lab non risponde nulla su %1, porta %2.</translation>
    </message>
    <message>
        <source>The lab does not answer; start it again.</source>
        <translation>Il lab non risponde; riavvialo.</translation>
    </message>
    <message>
        <source>The question to the lab was cancelled.</source>
        <translation>La richiesta al lab è stata annullata.</translation>
    </message>
    <message>
        <source>The lab refuses this.</source>
        <translation>Il lab lo rifiuta.</translation>
    </message>
    <message>
        <source>the lab&apos;s memory</source>
        <translation>la memoria del lab</translation>
    </message>
    <message>
        <source>The lab %1 cannot be started; build or install it beside castello.</source>
        <translation>Il lab %1 non si può avviare; compilalo o installalo accanto a castello.</translation>
    </message>
    <message>
        <source>The running lab is of version %1; stop it with &quot;castello lab stop&quot;.</source>
        <translation>Il lab in esecuzione è di versione %1; fermalo con &quot;castello lab stop&quot;.</translation>
    </message>
    <message>
        <source>The lab does not answer; its log is %1.</source>
        <translation>Il lab non risponde; il suo log è %1.</translation>
    </message>
    <message>
        <source>The lab cannot open a port on this computer.</source>
        <translation>Il lab non può aprire una porta su questo computer.</translation>
    </message>
    <message>
        <source>The lab cannot open its control socket %1.</source>
        <translation>Il lab non può aprire il suo socket di controllo %1.</translation>
    </message>
</context>
<context>
    <name>castello::Lifetime</name>
    <message>
        <source>“%1” is no length of time; write a whole number with m, h or d for minutes, hours or days, for example 12h</source>
        <translation>“%1” non è una durata; scrivi un numero intero con m, h o d per minuti, ore o giorni, ad esempio 12h</translation>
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
        <source>Extend &amp;lifetime</source>
        <translation>Pro&amp;lunga la durata</translation>
    </message>
    <message>
        <source>Extend the lifetime</source>
        <translation>Prolunga la durata del castello</translation>
    </message>
    <message>
        <source>The lifetime of %1 is now %2. Save the castle, so that the file says so too.</source>
        <translation>La durata di %1 ora è %2. Salva il castello, così risulta anche nel file.</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Salva</translation>
    </message>
    <message>
        <source>Time goes %1 times faster in the lab.</source>
        <translation>Nel lab il tempo scorre %1 volte più veloce.</translation>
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
        <source>mixed</source>
        <translation>valori diversi</translation>
    </message>
    <message>
        <source>Choose from a list</source>
        <translation>Scegli da un elenco</translation>
    </message>
    <message>
        <source>Choose from a list (Alt+Down in the field)</source>
        <translation>Scegli da un elenco (Alt+Giù nel campo)</translation>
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
        <source>Shows only what concerns the item that is selected on the canvas</source>
        <translation>Mostra solo ciò che riguarda l’elemento selezionato nel canvas</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>Solo %1</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtra</translation>
    </message>
    <message>
        <source>Castello cannot query the castle</source>
        <translation>Castello non riesce a interrogare il castello</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Riprova</translation>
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
        <source>No token yet? &amp;Commands that make one</source>
        <translation>Ancora nessun token? &amp;Comandi per crearlo</translation>
    </message>
    <message>
        <source>API token: only the rights that you give it</source>
        <translation>Token API: solo i permessi che gli dai</translation>
    </message>
    <message>
        <source>User and password</source>
        <translation>Utente e password</translation>
    </message>
    <message>
        <source>&amp;With</source>
        <translation>Con &amp;che cosa</translation>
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
        <source>&amp;Secret</source>
        <translation>&amp;Segreto</translation>
    </message>
    <message>
        <source>With its realm: root@pam, name@pve</source>
        <translation>Con il suo realm: root@pam, nome@pve</translation>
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
        <source>Proxmox shows it once, when the token is made</source>
        <translation>Proxmox lo mostra una sola volta, alla creazione del token</translation>
    </message>
    <message>
        <source>Kept as “%1” in %2, never in the castle. Empty: what is kept there already.</source>
        <translation>Conservato come “%1” (%2), mai nel castello. Vuoto: quello che vi è già conservato.</translation>
    </message>
    <message>
        <source>A two-factor code is requested when needed and never stored.</source>
        <translation>Il codice a due fattori viene chiesto quando serve e non viene mai salvato.</translation>
    </message>
    <message>
        <source>Run these as root in a shell of a host (in the web interface: the host, Shell). The token&apos;s secret is printed once, as “value”. The rights are no more than a deploy needs; run them again after changing what is chosen below.</source>
        <translation>Da eseguire come root in una shell di un host (nell&apos;interfaccia web: l&apos;host, Shell). Il segreto del token viene stampato una sola volta, come “value”. I permessi sono solo quelli che servono a un deploy; eseguili di nuovo dopo aver cambiato le scelte qui sotto.</translation>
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
        <source>The container&apos;s run before its last crash</source>
        <translation>L’esecuzione del container prima del suo ultimo crash</translation>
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
        <source>Source</source>
        <translation>Origine del log</translation>
    </message>
    <message>
        <source>%1 (kernel)</source>
        <translation>%1 (kernel)</translation>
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
        <source>What is selected has no log.</source>
        <translation>Ciò che è selezionato non ha un log.</translation>
    </message>
    <message numerus="yes">
        <source>Paused; %n new line(s) wait.</source>
        <translation>
            <numerusform>In pausa; %n nuova riga in attesa.</numerusform>
            <numerusform>In pausa; %n nuove righe in attesa.</numerusform>
        </translation>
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
</context>
<context>
    <name>castello::MacAddress</name>
    <message>
        <source>“%1” is not the hardware address of a network card; write six pairs of hexadecimal digits, for example BC:24:11:00:01:55</source>
        <translation>“%1” non è l&apos;indirizzo hardware di una scheda di rete; scrivi sei coppie di cifre esadecimali, per esempio BC:24:11:00:01:55</translation>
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
        <source>Puts every panel back where it was at first</source>
        <translation>Rimette ogni pannello dov&apos;era all&apos;inizio</translation>
    </message>
    <message>
        <source>F&amp;ull screen</source>
        <translation>Scher&amp;mo intero</translation>
    </message>
    <message>
        <source>Fills the screen with the window, or gives it back</source>
        <translation>Riempie lo schermo con la finestra, o lo libera</translation>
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
        <source>Lists every shortcut, to learn and to change</source>
        <translation>Elenca tutte le scorciatoie, per impararle e modificarle</translation>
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
        <translation>Questo è un esempio. Premi Deploy per provarlo: nulla lascia questo computer.</translation>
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
        <source>Go back to the castle first</source>
        <translation>Torna prima al castello</translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation>Ri&amp;prendi…</translation>
    </message>
    <message>
        <source>The last rehearsal of this castle did not finish. Resume shows what is left to do for the castle as it is now, asks, and does it.</source>
        <translation>L&apos;ultima prova di questo castello non è stata completata. Riprendi mostra che cosa resta da fare per il castello com&apos;è ora, chiede conferma e lo fa.</translation>
    </message>
    <message>
        <source>The last run of this castle at its providers did not finish. Resume shows what is left to do for the castle as it is now, asks, and does it.</source>
        <translation>L&apos;ultima esecuzione di questo castello sui suoi provider non è stata completata. Riprendi mostra che cosa resta da fare per il castello com&apos;è ora, chiede conferma e lo fa.</translation>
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
        <source>Takes a due etcd snapshot, updates the list of volumes, and renews exported configs</source>
        <translation>Crea lo snapshot di etcd previsto, aggiorna l&apos;elenco dei volumi e rinnova le configurazioni esportate</translation>
    </message>
    <message>
        <source>Running due maintenance…</source>
        <translation>Manutenzione in corso…</translation>
    </message>
    <message>
        <source>Recover etcd…</source>
        <translation>Ripristina etcd…</translation>
    </message>
    <message>
        <source>Restores etcd after it has lost its quorum for good</source>
        <translation>Ripristina etcd dopo la perdita definitiva del quorum</translation>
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
        <source>Recover</source>
        <translation>Ripristina</translation>
    </message>
    <message>
        <source>Type the castle&apos;s name, %1, to confirm</source>
        <translation>Per confermare scrivi il nome del castello, %1</translation>
    </message>
    <message>
        <source>The name does not match.</source>
        <translation>Il nome non corrisponde.</translation>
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
        <source>The VM must be stopped. The next step shows what changes.</source>
        <translation>La VM deve essere spenta. Il passo successivo mostra che cosa cambia.</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Rivedi…</translation>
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
        <source>&amp;Adopt</source>
        <translation>A&amp;dotta</translation>
    </message>
    <message>
        <source>Adopting the VM…</source>
        <translation>Adozione della VM…</translation>
    </message>
</context>
<context>
    <name>castello::Mebibytes</name>
    <message>
        <source>“%1” is not an amount; write a whole number with MiB, GiB or TiB, for example 8GiB</source>
        <translation>“%1” non è una quantità; scrivi un numero intero con MiB, GiB o TiB, per esempio 8GiB</translation>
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
        <source>The review shows whether the machine keeps running. Nothing moves before you confirm it.</source>
        <translation>La revisione mostra se la macchina resta in esecuzione. Nulla viene spostato prima della tua conferma.</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Rivedi…</translation>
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
</context>
<context>
    <name>castello::MoveCommand</name>
    <message>
        <source>Move to another provider…</source>
        <translation>Sposta su un altro provider…</translation>
    </message>
    <message>
        <source>Deploys the cluster there with its data, then destroys it here</source>
        <translation>Crea lì il cluster con i suoi dati, poi lo distrugge qui</translation>
    </message>
    <message>
        <source>The castle has no other provider: add a cloud from the palette</source>
        <translation>Il castello non ha altri provider: aggiungi un cloud dalla tavolozza</translation>
    </message>
    <message>
        <source>Move %1</source>
        <translation>Sposta %1</translation>
    </message>
    <message>
        <source>The volumes move through their backups in an S3 bucket. The next step shows the plan.</source>
        <translation>I volumi si spostano tramite i loro backup in un bucket S3. Il passo successivo mostra il piano.</translation>
    </message>
    <message>
        <source>Review…</source>
        <translation>Rivedi…</translation>
    </message>
    <message>
        <source>Move to</source>
        <translation>Sposta su</translation>
    </message>
    <message>
        <source>Move without the volumes, and lose their data</source>
        <translation>Sposta senza i volumi, perdendone i dati</translation>
    </message>
    <message>
        <source>Planning the move…</source>
        <translation>Pianificazione dello spostamento…</translation>
    </message>
    <message>
        <source>Starting the move…</source>
        <translation>Avvio dello spostamento…</translation>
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
        <source>mixed</source>
        <translation>valori diversi</translation>
    </message>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation>nessuno</translation>
    </message>
</context>
<context>
    <name>castello::OfferBox</name>
    <message>
        <source>3  What the castle uses</source>
        <translation>3  Che cosa usa il castello</translation>
    </message>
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
        <source>Every machine of the castle is in this resource pool; one of its own keeps rights narrow</source>
        <translation>Ogni macchina del castello sta in questo pool di risorse; un pool dedicato limita i permessi</translation>
    </message>
    <message>
        <source>&amp;Disks on</source>
        <translation>&amp;Dischi su</translation>
    </message>
    <message>
        <source>Storage for the machines&apos; disks</source>
        <translation>Storage per i dischi delle macchine</translation>
    </message>
    <message>
        <source>I&amp;mages on</source>
        <translation>I&amp;mmagini su</translation>
    </message>
    <message>
        <source>Proxmox renews a server&apos;s certificate within two years; its authority stays for ten and signs the certificates of all hosts</source>
        <translation>Proxmox rinnova il certificato di un server entro due anni; la sua autorità ne dura dieci e firma i certificati di tutti gli host</translation>
    </message>
    <message>
        <source>Bridge of %1</source>
        <translation>Bridge di %1</translation>
    </message>
    <message>
        <source>Bridge or virtual network of Proxmox that leads to this network</source>
        <translation>Bridge o rete virtuale di Proxmox che porta a questa rete</translation>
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
        <source>The token is shown no storage of these hosts: it lacks the rights, or they share none. Write the names, and see below.</source>
        <translation>Al token non viene mostrato alcuno storage di questi host: gli mancano i permessi, o non ne hanno in comune. Scrivi i nomi e guarda sotto.</translation>
    </message>
    <message>
        <source>%1 has %2 free.</source>
        <translation>%1 ha %2 liberi.</translation>
    </message>
    <message>
        <source>Storage for the boot image; it must take the content type “import” or “iso”</source>
        <translation>Storage per l&apos;immagine di avvio; deve accettare il tipo di contenuto “import” o “iso”</translation>
    </message>
    <message>
        <source>No storage takes the content type “%1”. Allow it, for example with “pvesm set %2 --content %3”, and check again.</source>
        <translation>Nessuno storage accetta il tipo di contenuto “%1”. Consentilo, per esempio con “pvesm set %2 --content %3”, e verifica di nuovo.</translation>
    </message>
</context>
<context>
    <name>castello::OpenSite</name>
    <message>
        <source>the lab does not play %1, so this castle cannot be rehearsed</source>
        <translation>il lab non simula %1, quindi questo castello non si può provare</translation>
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
        <source>The machine may stay cordoned or switched off until you do it again.</source>
        <translation>La macchina può restare in cordon o spenta finché non ripeti l’operazione.</translation>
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
        <source>Scale</source>
        <translation>Scala</translation>
    </message>
    <message>
        <source>&amp;Replicas of %1:</source>
        <translation>&amp;Repliche di %1:</translation>
    </message>
    <message>
        <source>%1, in the lab?</source>
        <translation>%1, nel lab?</translation>
    </message>
    <message>
        <source>%1, in %2?</source>
        <comment>operation, castle</comment>
        <translation>%1, in %2?</translation>
    </message>
    <message>
        <source>Checking the impact…</source>
        <translation>Verifica dell&apos;impatto…</translation>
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
        <source>Has a dead machine let go of its pods and volumes, once it is surely off</source>
        <translation>Libera i pod e i volumi di una macchina morta, quando è sicuramente spenta</translation>
    </message>
    <message>
        <source>Restore a &amp;backup…</source>
        <translation>Ripristina un bac&amp;kup…</translation>
    </message>
    <message>
        <source>Takes the volume back to one of its backups</source>
        <translation>Riporta il volume a uno dei suoi backup</translation>
    </message>
    <message>
        <source>%1 has no backup. Backups, from the palette, makes them by schedule.</source>
        <translation>%1 non ha backup. Il componente Backup, nella tavolozza, li esegue periodicamente.</translation>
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
        <source>%1 has &amp;no power: go on</source>
        <translation>%1 è &amp;senza corrente: prosegui</translation>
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
        <source>One &amp;more	+</source>
        <translation>&amp;Una in più	+</translation>
    </message>
    <message>
        <source>One &amp;less	-</source>
        <translation>Una in m&amp;eno	-</translation>
    </message>
    <message>
        <source>&amp;Duplicate	Ctrl+D</source>
        <translation>&amp;Duplica	Ctrl+D</translation>
    </message>
    <message>
        <source>&amp;Remove	Del</source>
        <translation>&amp;Rimuovi	Canc</translation>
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
        <source>The text has errors; fix them first.</source>
        <translation>Il testo contiene errori; correggili prima.</translation>
    </message>
    <message>
        <source>Nothing matches. Any chart can be added as “Other Helm chart”.</source>
        <translation>Nessun risultato. Puoi aggiungere qualsiasi chart con «Altro chart Helm».</translation>
    </message>
    <message>
        <source>Find a part or a chart</source>
        <translation>Cerca parti o chart</translation>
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
        <source>Moves the keyboard to the next part of the window</source>
        <translation>Porta la tastiera alla parte successiva della finestra</translation>
    </message>
    <message>
        <source>&amp;Previous panel</source>
        <translation>Pannello &amp;precedente</translation>
    </message>
    <message>
        <source>Moves the keyboard to the part of the window before this one</source>
        <translation>Porta la tastiera alla parte precedente della finestra</translation>
    </message>
    <message>
        <source>Go to %1</source>
        <comment>a panel</comment>
        <translation>Vai a %1</translation>
    </message>
    <message>
        <source>Shows the panel %1 and moves the keyboard there</source>
        <translation>Mostra il pannello %1 e vi porta la tastiera</translation>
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
</context>
<context>
    <name>castello::PassphrasePrompt</name>
    <message>
        <source>no passphrase was given</source>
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
        <source>read the certificate authority</source>
        <translation>lettura dell&apos;autorità di certificazione</translation>
    </message>
</context>
<context>
    <name>castello::Plan</name>
    <message>
        <source>the plan is damaged; make it again</source>
        <translation>il piano è danneggiato; rifallo</translation>
    </message>
    <message>
        <source>this is no plan that Castello can read; make it again</source>
        <translation>questo non è un piano che Castello possa leggere; rifallo</translation>
    </message>
</context>
<context>
    <name>castello::PlanModel</name>
    <message>
        <source>Action</source>
        <translation>Azione</translation>
    </message>
    <message>
        <source>What</source>
        <comment>column of the plan</comment>
        <translation>Che cosa</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Dettagli</translation>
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
        <source>Asks, then carries out this plan</source>
        <translation>Chiede conferma, poi esegue questo piano</translation>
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
        <source>Stopping…</source>
        <translation>Interruzione in corso…</translation>
    </message>
    <message>
        <source>No plan could be made</source>
        <translation>Impossibile creare un piano</translation>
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
        <source>power</source>
        <translation>alimentazione</translation>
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
        <source>changed settings</source>
        <translation>impostazioni cambiate</translation>
    </message>
    <message>
        <source>old</source>
        <translation>vecchia</translation>
    </message>
    <message>
        <source>new</source>
        <translation>nuova</translation>
    </message>
</context>
<context>
    <name>castello::PlanRunner</name>
    <message numerus="yes">
        <source>timed out after %n minute(s); check the machine, then run again to resume</source>
        <translation>
            <numerusform>timeout dopo %n minuto; controlla la macchina, poi esegui di nuovo per riprendere</numerusform>
            <numerusform>timeout dopo %n minuti; controlla la macchina, poi esegui di nuovo per riprendere</numerusform>
        </translation>
    </message>
    <message>
        <source>came up meanwhile: %1</source>
        <translation>nel frattempo avviati: %1</translation>
    </message>
</context>
<context>
    <name>castello::Planner</name>
    <message>
        <source>the castle is destroyed</source>
        <translation>il castello viene distrutto</translation>
    </message>
    <message>
        <source>every VMID from %1 to %2 is taken, so there is none for %3; make “vmids” of group “%4” larger</source>
        <translation>tutti i VMID da %1 a %2 sono occupati, quindi non ce n&apos;è per %3; amplia “vmids” del gruppo “%4”</translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be of this castle, so it stays; see that its host answers, and destroy again</source>
        <translation>La VM %1 su %2 non è leggibile e potrebbe essere di questo castello, quindi resta; verifica che il suo host risponda e ripeti la distruzione</translation>
    </message>
    <message>
        <source>etcd knows its members by their addresses</source>
        <translation>etcd conosce i suoi membri dall’indirizzo</translation>
    </message>
    <message>
        <source>is restarted</source>
        <translation>viene riavviata</translation>
    </message>
    <message>
        <source>No changes: everything is up to date.</source>
        <translation>Nessuna modifica: è tutto aggiornato.</translation>
    </message>
    <message>
        <source>%1 to create, %2 to change, %3 to destroy</source>
        <translation>%1 da creare, %2 da cambiare, %3 da distruggere</translation>
    </message>
</context>
<context>
    <name>castello::PortDialog</name>
    <message>
        <source>%1 at %2: portability report</source>
        <translation>%1 su %2: rapporto di portabilità</translation>
    </message>
    <message>
        <source>Portability report</source>
        <translation>Rapporto di portabilità</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>Costo: %1</translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation>C&amp;ontinua</translation>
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
        <source>The castle cannot be read; these files follow from what it was before.</source>
        <translation>Il castello non si può leggere; questi file derivano dal suo stato precedente.</translation>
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
        <source>Whoever sees this screen, or a recording of it, can take the cluster over. They are hidden again when you open another file, change the castle or leave this panel.</source>
        <translation>Chiunque veda questo schermo, o una sua registrazione, può prendere il controllo del cluster. I segreti vengono nascosti di nuovo quando si apre un altro file, si modifica il castello o si lascia questo pannello.</translation>
    </message>
    <message>
        <source>&amp;Reveal</source>
        <translation>&amp;Rivela</translation>
    </message>
    <message>
        <source>Opening the secrets…</source>
        <translation>Apertura dei segreti…</translation>
    </message>
    <message>
        <source>The secrets cannot be opened while the castle has errors or its key store is not reached.</source>
        <translation>I segreti non si possono aprire finché il castello contiene errori o il suo archivio delle chiavi non è raggiungibile.</translation>
    </message>
    <message>
        <source>Not revealed: %1</source>
        <translation>Non rivelati: %1</translation>
    </message>
    <message>
        <source>These are the real secrets. They are hidden again when you leave.</source>
        <translation>Questi sono i segreti reali. Vengono nascosti di nuovo quando si lascia il pannello.</translation>
    </message>
    <message>
        <source>&amp;Go ahead</source>
        <translation>&amp;Procedi</translation>
    </message>
    <message>
        <source>Copy real secrets to the clipboard?</source>
        <translation>Copiare i segreti reali negli appunti?</translation>
    </message>
    <message>
        <source>Save real secrets in a file, in clear?</source>
        <translation>Salvare i segreti reali in un file, in chiaro?</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>Salva con nome</translation>
    </message>
    <message>
        <source>Who has these keys can take the cluster over; nothing protects them outside of this window. The encrypted files that the generate command writes are safe to keep.</source>
        <translation>Chi ha queste chiavi può prendere il controllo del cluster; fuori da questa finestra nulla le protegge. I file cifrati scritti da “generate” si possono conservare senza rischi.</translation>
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
        <source>Choose a problem to read why it is one and what to do.</source>
        <translation>Scegli un problema per leggerne il motivo e che cosa fare.</translation>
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
        <source>Does every quick fix, as one step that can be undone</source>
        <translation>Esegue ogni correzione rapida, come un solo passo annullabile</translation>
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
        <source>crash dumps could not be switched off, so secrets might end in one; run Castello outside of the sandbox that forbids it</source>
        <translation>impossibile disattivare i crash dump, quindi dei segreti potrebbero finirvi; esegui Castello fuori dalla sandbox che lo impedisce</translation>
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
        <source>What the castle calls this Proxmox; hosts are home/pve</source>
        <translation>Come il castello chiama questo Proxmox; gli host sono home/pve</translation>
    </message>
    <message>
        <source>&amp;Name in the castle</source>
        <translation>&amp;Nome nel castello</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>Avanzamento</translation>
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
        <source>This is not an address; write it like 192.168.1.10 or https://pve.lan:8006</source>
        <translation>Questo non è un indirizzo; scrivilo come 192.168.1.10 o https://pve.lan:8006</translation>
    </message>
    <message>
        <source>Send “%1” to %2, too?</source>
        <translation>Inviare “%1” anche a %2?</translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <translation>&amp;Invia</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>&amp;Annulla</translation>
    </message>
</context>
<context>
    <name>castello::Proxmox</name>
    <message>
        <source>The server named a task in a way that is not Proxmox&apos;s.</source>
        <translation>Il server ha indicato un task in un modo che non è quello di Proxmox.</translation>
    </message>
    <message>
        <source>This server runs Proxmox VE %1, which knows no rights on bridges, answers other calls in another way and gets no security updates any more; update it to 8.0 or later.</source>
        <translation>Questo server usa Proxmox VE %1, che non supporta i permessi sui bridge, risponde ad altre chiamate in modo diverso e non riceve più aggiornamenti di sicurezza; aggiornalo alla 8.0 o successiva.</translation>
    </message>
</context>
<context>
    <name>castello::Recovery</name>
    <message>
        <source>%1 cannot be written, so nothing was begun; make room there, or make the folder writable</source>
        <translation>%1 non si può scrivere, quindi non è stato iniziato nulla; fai spazio, o rendi scrivibile la cartella</translation>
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
        <source>&amp;Recover</source>
        <translation>&amp;Recupera</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Scarta</translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation>&amp;Più tardi</translation>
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
        <source>On %1. Roughly %2 (estimate).</source>
        <translation>Su %1. Circa %2 (stima).</translation>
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
        <source>&amp;Move</source>
        <translation>&amp;Sposta</translation>
    </message>
    <message>
        <source>Move %1 to %2?</source>
        <translation>Spostare %1 su %2?</translation>
    </message>
    <message>
        <source>Deployed first: %1</source>
        <translation>Creato per primo: %1</translation>
    </message>
    <message>
        <source>Destroyed afterwards: %1</source>
        <translation>Distrutto in seguito: %1</translation>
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
        <source>Type %1 above first</source>
        <translation>Digita prima %1 qui sopra</translation>
    </message>
</context>
<context>
    <name>castello::RootCauseView</name>
    <message numerus="yes">
        <source>“All items” lists %n more.</source>
        <translation>
            <numerusform>«Tutte le voci» ne elenca %n in più.</numerusform>
            <numerusform>«Tutte le voci» ne elenca %n in più.</numerusform>
        </translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Inizio: %1</translation>
    </message>
    <message>
        <source>First seen %1</source>
        <translation>Rilevato: %1</translation>
    </message>
    <message numerus="yes">
        <source>explains %n other problem(s)</source>
        <translation>
            <numerusform>spiega %n altro problema</numerusform>
            <numerusform>spiega altri %n problemi</numerusform>
        </translation>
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
        <source>This is not possible now</source>
        <translation>Ora non è possibile</translation>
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
        <translation>Archiviazione</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Workload</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Certificati</translation>
    </message>
</context>
<context>
    <name>castello::RuleCatalogue</name>
    <message>
        <source>an address with two uses: groups, virtual address, pool, gateway, DHCP range</source>
        <translation>un indirizzo con due usi: gruppi, indirizzo virtuale, pool, gateway, intervallo DHCP</translation>
    </message>
    <message>
        <source>a group&apos;s range that is not inside its network</source>
        <translation>l’intervallo di un gruppo fuori dalla sua rete</translation>
    </message>
    <message>
        <source>a group on no network</source>
        <translation>un gruppo senza rete</translation>
    </message>
    <message>
        <source>a range smaller than the count</source>
        <translation>un intervallo più piccolo del numero di macchine</translation>
    </message>
    <message>
        <source>text that is no age recipient</source>
        <translation>un testo che non è un destinatario age</translation>
    </message>
    <message>
        <source>a document that is no castle, or of another version</source>
        <translation>un documento che non è un castello, o di un’altra versione</translation>
    </message>
    <message>
        <source>a value that cannot be what its key asks for</source>
        <translation>un valore che non può essere quello che la chiave chiede</translation>
    </message>
    <message>
        <source>a used network without a bridge at a provider</source>
        <translation>una rete usata senza bridge in un provider</translation>
    </message>
    <message>
        <source>a Talos contract that Castello does not generate for</source>
        <translation>un contratto Talos per cui Castello non genera</translation>
    </message>
    <message>
        <source>no control plane machine</source>
        <translation>nessuna macchina control plane</translation>
    </message>
    <message>
        <source>an even number bears no more failures</source>
        <translation>un numero pari non sopporta più guasti</translation>
    </message>
    <message>
        <source>control planes that one host takes down together</source>
        <translation>control plane che un solo host porta giù insieme</translation>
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
        <source>a name that Talos refuses</source>
        <translation>un nome che Talos rifiuta</translation>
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
        <source>an endpoint address that is not the only control plane&apos;s</source>
        <translation>un indirizzo dell’endpoint che non è quello dell’unico control plane</translation>
    </message>
    <message>
        <source>a castle whose API has no address</source>
        <translation>un castello la cui API non ha un indirizzo</translation>
    </message>
    <message>
        <source>a virtual address in no network</source>
        <translation>un indirizzo virtuale in nessuna rete</translation>
    </message>
    <message>
        <source>a gateway that no machine of the network can reach</source>
        <translation>un gateway che nessuna macchina della rete può raggiungere</translation>
    </message>
    <message>
        <source>a remote without ssh:// or https://</source>
        <translation>un remote senza ssh:// o https://</translation>
    </message>
    <message>
        <source>a remote that stands for yours</source>
        <translation>un remote che sta al posto del tuo</translation>
    </message>
    <message>
        <source>two groups of one identity</source>
        <translation>due gruppi con la stessa identità</translation>
    </message>
    <message>
        <source>a group without hosts</source>
        <translation>un gruppo senza host</translation>
    </message>
    <message>
        <source>flannel without kube-proxy</source>
        <translation>flannel senza kube-proxy</translation>
    </message>
    <message>
        <source>a Kubernetes that this Talos does not run</source>
        <translation>un Kubernetes che questo Talos non esegue</translation>
    </message>
    <message>
        <source>a label that Kubernetes does not take</source>
        <translation>un’etichetta che Kubernetes non accetta</translation>
    </message>
    <message>
        <source>a label that a worker may not give itself</source>
        <translation>un’etichetta che un worker non può darsi</translation>
    </message>
    <message>
        <source>linked clones of no template</source>
        <translation>linked clone senza un template</translation>
    </message>
    <message>
        <source>Longhorn without a data disk</source>
        <translation>Longhorn senza un disco dati</translation>
    </message>
    <message>
        <source>more replicas than machines with a data disk</source>
        <translation>più repliche che macchine con un disco dati</translation>
    </message>
    <message>
        <source>less memory than Talos needs</source>
        <translation>meno memoria di quanta ne serve a Talos</translation>
    </message>
    <message>
        <source>a registry mirror that is no URL</source>
        <translation>un mirror di registry che non è un URL</translation>
    </message>
    <message>
        <source>a section without what it needs</source>
        <translation>una sezione senza ciò che le serve</translation>
    </message>
    <message>
        <source>a name that DNS does not take</source>
        <translation>un nome che il DNS non accetta</translation>
    </message>
    <message>
        <source>addresses on a network that is not there</source>
        <translation>indirizzi su una rete che non c’è</translation>
    </message>
    <message>
        <source>a number beyond its bounds</source>
        <translation>un numero oltre i suoi limiti</translation>
    </message>
    <message>
        <source>a difference for a machine beyond the count</source>
        <translation>una differenza per una macchina oltre il numero</translation>
    </message>
    <message>
        <source>a patch that cannot be read from its file</source>
        <translation>una patch che non si legge dal suo file</translation>
    </message>
    <message>
        <source>a patch of theirs that reaches workers</source>
        <translation>una patch per i control plane che arriva ai worker</translation>
    </message>
    <message>
        <source>fewer parts of the pod network than machines</source>
        <translation>meno parti della rete dei pod che macchine</translation>
    </message>
    <message>
        <source>a load balancer pool in no network</source>
        <translation>un pool del load balancer che non è in nessuna rete</translation>
    </message>
    <message>
        <source>text that is no certificate</source>
        <translation>un testo che non è un certificato</translation>
    </message>
    <message>
        <source>text that is no SHA-256 fingerprint</source>
        <translation>un testo che non è un’impronta SHA-256</translation>
    </message>
    <message>
        <source>a pool, storage, bridge or host called as nothing in Proxmox can be</source>
        <translation>un pool, storage, bridge o host con un nome impossibile in Proxmox</translation>
    </message>
    <message>
        <source>a host of a provider that is not there</source>
        <translation>un host di un provider che non c’è</translation>
    </message>
    <message>
        <source>an address that is not https://</source>
        <translation>un indirizzo che non è https://</translation>
    </message>
    <message>
        <source>something that looks like a secret</source>
        <translation>qualcosa che sembra un segreto</translation>
    </message>
    <message>
        <source>a service network that Kubernetes does not take</source>
        <translation>una rete dei servizi che Kubernetes non accetta</translation>
    </message>
    <message>
        <source>networks, pods and services that meet</source>
        <translation>reti, pod e servizi che si sovrappongono</translation>
    </message>
    <message>
        <source>a system disk below 10 GiB</source>
        <translation>un disco di sistema sotto 10 GiB</translation>
    </message>
    <message>
        <source>text that is no taint</source>
        <translation>un testo che non è un taint</translation>
    </message>
    <message>
        <source>a Talos that does not know its contract</source>
        <translation>un Talos che non conosce il suo contratto</translation>
    </message>
    <message>
        <source>a Talos version without known pairs</source>
        <translation>una versione di Talos senza abbinamenti noti</translation>
    </message>
    <message>
        <source>a template, and an image that would not be used</source>
        <translation>un template, e un’immagine che non sarebbe usata</translation>
    </message>
    <message>
        <source>text that is neither name nor VMID of a template</source>
        <translation>un testo che non è né nome né VMID di un template</translation>
    </message>
    <message>
        <source>a template by VMID, and machines on other hosts</source>
        <translation>un template per VMID, e macchine su altri host</translation>
    </message>
    <message>
        <source>Traefik&apos;s address outside the pool</source>
        <translation>l’indirizzo di Traefik fuori dal pool</translation>
    </message>
    <message>
        <source>a key that a castle does not have</source>
        <translation>una chiave che un castello non ha</translation>
    </message>
    <message>
        <source>text that is no version</source>
        <translation>un testo che non è una versione</translation>
    </message>
    <message>
        <source>a component whose version is not locked</source>
        <translation>un componente con la versione non bloccata</translation>
    </message>
    <message>
        <source>VMIDs that Proxmox does not have</source>
        <translation>VMID che Proxmox non ha</translation>
    </message>
    <message>
        <source>groups of one provider that share VMIDs</source>
        <translation>gruppi di un provider che condividono VMID</translation>
    </message>
    <message>
        <source>a VMID range smaller than the count</source>
        <translation>un intervallo di VMID più piccolo del numero di macchine</translation>
    </message>
    <message>
        <source>a list, text or number where something else belongs</source>
        <translation>una lista, un testo o un numero dove va altro</translation>
    </message>
    <message>
        <source>text that is no YAML</source>
        <translation>un testo che non è YAML</translation>
    </message>
    <message>
        <source>machines on several networks with a gateway, of which none has the endpoint</source>
        <translation>macchine su più reti con un gateway, nessuna delle quali ha l’endpoint del cluster</translation>
    </message>
    <message>
        <source>an application&apos;s web address that is none, or that leads nowhere</source>
        <translation>un indirizzo web di un’applicazione che non è tale o che non porta da nessuna parte</translation>
    </message>
    <message>
        <source>text that is no image, or has no version</source>
        <translation>testo che non è un’immagine, o senza versione</translation>
    </message>
    <message>
        <source>an application that cannot have a namespace of its name</source>
        <translation>un’applicazione che non può avere un namespace con il suo nome</translation>
    </message>
    <message>
        <source>applications and nothing that brings them</source>
        <translation>applicazioni e niente che le porti</translation>
    </message>
    <message>
        <source>components and nothing that installs them</source>
        <translation>componenti e nulla che li installi</translation>
    </message>
    <message>
        <source>an application that follows a branch whose versions Flux cannot write</source>
        <translation>un&apos;applicazione che segue un branch le cui versioni Flux non può scrivere</translation>
    </message>
    <message>
        <source>an endpoint that is no host name</source>
        <translation>un endpoint che non è un nome host</translation>
    </message>
    <message>
        <source>an ingress that nothing gives an address</source>
        <translation>un ingress a cui nulla dà un indirizzo</translation>
    </message>
    <message>
        <source>certificates by DNS without a token for it</source>
        <translation>certificati tramite DNS senza un token</translation>
    </message>
    <message>
        <source>encrypted disks whose key comes from nowhere</source>
        <translation>dischi cifrati la cui chiave non viene da nessuna parte</translation>
    </message>
    <message>
        <source>pods with IPv6 addresses on machines without them</source>
        <translation>pod con indirizzi IPv6 su macchine che non ne hanno</translation>
    </message>
    <message>
        <source>a network whose IPv6 half is none, or has no room for its machines</source>
        <translation>una rete la cui subnet IPv6 non è tale, o non ha posto per le sue macchine</translation>
    </message>
    <message>
        <source>IPv6 addresses for pods beyond a /48</source>
        <translation>indirizzi IPv6 per i pod oltre un /48</translation>
    </message>
    <message>
        <source>a cluster&apos;s folder that is not within the repository</source>
        <translation>una cartella del cluster che non è dentro il repository</translation>
    </message>
    <message>
        <source>an offline castle that needs the internet</source>
        <translation>un castello offline che ha bisogno di internet</translation>
    </message>
    <message>
        <source>a patch that mounts Longhorn&apos;s old folder on the system disk</source>
        <translation>una patch che monta la vecchia cartella di Longhorn sul disco di sistema</translation>
    </message>
    <message>
        <source>a patch with a field that a document of this contract replaces</source>
        <translation>una patch con un campo che in questo contratto è sostituito da un documento</translation>
    </message>
    <message>
        <source>an invalid address, authority or login of a source</source>
        <translation>un indirizzo, una CA o credenziali non validi in una sorgente</translation>
    </message>
    <message>
        <source>a release with a known fault</source>
        <translation>una release con un difetto noto</translation>
    </message>
    <message>
        <source>a release that cannot do what the castle asks of it</source>
        <translation>una release che non sa fare ciò che il castello le chiede</translation>
    </message>
    <message>
        <source>a release that asks for a newer Kubernetes</source>
        <translation>una release che richiede un Kubernetes più recente</translation>
    </message>
    <message>
        <source>Longhorn on machines that would isolate their workloads</source>
        <translation>Longhorn su macchine che isolerebbero i loro workload</translation>
    </message>
    <message>
        <source>alerts whose webhook is not in an entry of the key store for alerts</source>
        <translation>avvisi il cui webhook non è in una voce dell’archivio delle chiavi per gli avvisi</translation>
    </message>
    <message>
        <source>a web address whose certificate browsers refuse</source>
        <translation>un indirizzo web il cui certificato è rifiutato dai browser</translation>
    </message>
    <message>
        <source>a chart whose name or namespace is none, or is taken</source>
        <translation>un chart il cui nome o namespace non è valido, o è già preso</translation>
    </message>
    <message>
        <source>a chart that waits for what is not there, or for itself</source>
        <translation>un chart che attende qualcosa che non c’è, o sé stesso</translation>
    </message>
    <message>
        <source>values of a chart that look like secrets</source>
        <translation>valori di un chart che sembrano segreti</translation>
    </message>
    <message>
        <source>text that is no repository or name of a chart</source>
        <translation>un testo che non è il repository o il nome di un chart</translation>
    </message>
    <message>
        <source>Gateway API without a Gateway, or without a certificate for it</source>
        <translation>Gateway API senza un Gateway, o senza un certificato per esso</translation>
    </message>
    <message>
        <source>too little room for metrics</source>
        <translation>troppo poco spazio per le metriche</translation>
    </message>
    <message>
        <source>two machines of one name</source>
        <translation>due macchine con lo stesso nome</translation>
    </message>
    <message>
        <source>a backup target that is only an example</source>
        <translation>una destinazione dei backup che è solo un esempio</translation>
    </message>
    <message>
        <source>a backup target, endpoint, schedule or entry of the key store of the wrong form</source>
        <translation>una destinazione dei backup, un endpoint, una pianificazione o una voce dell’archivio delle chiavi in forma errata</translation>
    </message>
    <message>
        <source>backups without Longhorn or Flux</source>
        <translation>backup senza Longhorn o Flux</translation>
    </message>
    <message>
        <source>an OpenTofu project that cannot be written</source>
        <translation>un progetto OpenTofu che non si può scrivere</translation>
    </message>
    <message>
        <source>a machine for which there is no instance type</source>
        <translation>una macchina per cui non c’è un tipo di istanza</translation>
    </message>
    <message>
        <source>a network or an address that a VPC cannot have</source>
        <translation>una rete o un indirizzo che una VPC non può avere</translation>
    </message>
    <message>
        <source>a Talos that is too old, or kept from the internet</source>
        <translation>un Talos troppo vecchio, o senza accesso a internet</translation>
    </message>
    <message>
        <source>an invalid region or zone</source>
        <translation>una regione o zone che non esistono</translation>
    </message>
    <message>
        <source>machines in a cloud and elsewhere</source>
        <translation>macchine in un cloud e altrove</translation>
    </message>
    <message>
        <source>a region that this release does not know</source>
        <translation>una regione che questa versione non conosce</translation>
    </message>
    <message>
        <source>a secrets bundle whose real path is outside the castle&apos;s repository</source>
        <translation>un bundle dei segreti il cui percorso reale è fuori dal repository del castello</translation>
    </message>
    <message>
        <source>a key store entry for backups or alerts that is named for another purpose</source>
        <translation>una voce dell’archivio delle chiavi per backup o avvisi indicata per un altro scopo</translation>
    </message>
    <message>
        <source>text that is not a valid branch name</source>
        <translation>un testo che non è un nome di branch valido</translation>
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
        <source>a secret of an application without a key store entry or a cluster key</source>
        <translation>un segreto di un’applicazione senza una voce dell’archivio delle chiavi o senza la chiave del cluster</translation>
    </message>
    <message>
        <source>a volume that cannot be created, mounted or shared</source>
        <translation>un volume che non si può creare, montare o condividere</translation>
    </message>
    <message>
        <source>a device that is not a resource mapping, or too many devices</source>
        <translation>un dispositivo che non è una mappatura di risorse, o troppi dispositivi</translation>
    </message>
    <message>
        <source>a login for a chart, and no SOPS key to deliver it</source>
        <translation>credenziali per un chart senza una chiave SOPS per consegnarle</translation>
    </message>
    <message>
        <source>a raw disk for Longhorn</source>
        <translation>un disco raw per Longhorn</translation>
    </message>
    <message>
        <source>a module, service or chart without its extension</source>
        <translation>un modulo, servizio o chart senza la sua estensione</translation>
    </message>
    <message>
        <source>a malformed extension name</source>
        <translation>un nome di estensione non valido</translation>
    </message>
    <message>
        <source>an extension that Castello does not know</source>
        <translation>un&apos;estensione che Castello non conosce</translation>
    </message>
    <message>
        <source>a group without any gateway</source>
        <translation>un gruppo senza alcun gateway</translation>
    </message>
    <message>
        <source>kernel arguments that cannot be applied</source>
        <translation>argomenti del kernel che non si possono applicare</translation>
    </message>
    <message>
        <source>a network that cannot carry the pod traffic</source>
        <translation>una rete che non può trasportare il traffico dei pod</translation>
    </message>
    <message>
        <source>a patch that tries to change the image</source>
        <translation>una patch che tenta di cambiare l&apos;immagine</translation>
    </message>
    <message>
        <source>a key store entry that patches may not read</source>
        <translation>una voce dell&apos;archivio delle chiavi che le patch non possono leggere</translation>
    </message>
    <message>
        <source>a probable secret in a patch</source>
        <translation>un probabile segreto in una patch</translation>
    </message>
    <message>
        <source>a proxy that Flux does not use</source>
        <translation>un proxy che Flux non usa</translation>
    </message>
    <message>
        <source>a malformed proxy URL or exception</source>
        <translation>un URL o un&apos;eccezione del proxy non validi</translation>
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
        <source>a registry login with a wrong name, or without a SOPS key to deliver it</source>
        <translation>credenziali del registry con un nome errato, o senza una chiave SOPS per consegnarle</translation>
    </message>
    <message>
        <source>a port on which a well-known image does not listen</source>
        <translation>una porta su cui un&apos;immagine nota non è in ascolto</translation>
    </message>
    <message>
        <source>no e-mail address, or one that Let’s Encrypt refuses</source>
        <translation>nessun indirizzo e-mail, o uno che Let’s Encrypt rifiuta</translation>
    </message>
    <message>
        <source>a host name that Let’s Encrypt refuses</source>
        <translation>un nome host che Let’s Encrypt rifiuta</translation>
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
        <source>Plans, asks, and deploys the castle as drawn</source>
        <translation>Pianifica, chiede conferma ed esegue il deploy del castello disegnato</translation>
    </message>
    <message>
        <source>De&amp;stroy…</source>
        <translation>Di&amp;struggi…</translation>
    </message>
    <message>
        <source>Plans, asks, and destroys every machine of this castle</source>
        <translation>Pianifica, chiede conferma e distrugge ogni macchina di questo castello</translation>
    </message>
    <message>
        <source>S&amp;top the run</source>
        <translation>&amp;Interrompi l&apos;esecuzione</translation>
    </message>
    <message>
        <source>Ends the run within a second; it can be resumed</source>
        <translation>Termina l&apos;esecuzione entro un secondo; si può riprendere</translation>
    </message>
    <message>
        <source>&amp;Resume the unfinished run</source>
        <translation>&amp;Riprendi l&apos;esecuzione incompiuta</translation>
    </message>
    <message>
        <source>Plans what is left of an unfinished run, and carries it out</source>
        <translation>Pianifica ciò che resta di un&apos;esecuzione incompiuta e lo porta a termine</translation>
    </message>
    <message>
        <source>Refres&amp;h</source>
        <translation>A&amp;ggiorna</translation>
    </message>
    <message>
        <source>Asks the provider for the machines&apos; state</source>
        <translation>Chiede al provider lo stato delle macchine</translation>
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
        <source>No run of this castle is unfinished</source>
        <translation>Nessuna esecuzione di questo castello è incompiuta</translation>
    </message>
    <message>
        <source>It is stopping already</source>
        <translation>È già in fase di arresto</translation>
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
        <source>A run that is stopped leaves everything as it is then. The next start offers to resume it.</source>
        <translation>Un&apos;esecuzione interrotta lascia tutto com&apos;è in quel momento. Al prossimo avvio verrà proposto di riprenderla.</translation>
    </message>
    <message>
        <source>&amp;Wait, then close</source>
        <translation>&amp;Attendi, poi chiudi</translation>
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
        <source>No lab runs; a rehearsal starts it</source>
        <translation>Nessun lab è attivo; una prova lo avvia</translation>
    </message>
    <message>
        <source>Reset the lab?</source>
        <translation>Azzerare il lab?</translation>
    </message>
    <message>
        <source>Every machine that was rehearsed there is lost, of other castles too. Castle files and real hardware are not touched.</source>
        <translation>Ogni macchina provata lì va persa, anche quelle di altri castelli. I file dei castelli e l&apos;hardware reale non vengono toccati.</translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation>&amp;Azzera</translation>
    </message>
    <message>
        <source>Takes all that was rehearsed out of the lab, so that its addresses are free again</source>
        <translation>Toglie dal lab tutto ciò che vi è stato provato, così i suoi indirizzi tornano liberi</translation>
    </message>
    <message>
        <source>Second factor</source>
        <translation>Secondo fattore</translation>
    </message>
    <message>
        <source>%1 asks for the code of %2: six digits from the authenticator app, or a recovery key. It is not kept.</source>
        <translation>%1 chiede il codice di %2: sei cifre dell&apos;app di autenticazione, o una chiave di recupero. Non viene conservato.</translation>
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
        <source>Its simulated machines have the addresses that “%1” needs. Replacing removes every rehearsal from the lab, then deploys. Castle files and real hardware are not touched.</source>
        <translation>Le sue macchine simulate hanno gli indirizzi che servono a “%1”. La sostituzione rimuove tutte le prove dal lab, poi fa il deploy. I file dei castelli e l&apos;hardware reale non vengono toccati.</translation>
    </message>
    <message>
        <source>&amp;Replace and deploy</source>
        <translation>&amp;Sostituisci e fai il deploy</translation>
    </message>
    <message>
        <source>Porta&amp;bility report…</source>
        <translation>Rapporto di porta&amp;bilità…</translation>
    </message>
    <message>
        <source>Shows what becomes of the castle in its cloud, and what it costs there</source>
        <translation>Mostra che cosa diventa il castello nel suo cloud, e quanto costa lì</translation>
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
        <source>Create</source>
        <translation>Crea</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Sblocca</translation>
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
After: %2</source>
        <comment>step, steps before it</comment>
        <translation>%1
Dopo: %2</translation>
    </message>
    <message numerus="yes">
        <source>after: %1 and %n more</source>
        <comment>steps that come first</comment>
        <translation>
            <numerusform>dopo: %1 e %n altro</numerusform>
            <numerusform>dopo: %1 e altri %n</numerusform>
        </translation>
    </message>
    <message>
        <source>after: %1</source>
        <comment>steps that come first</comment>
        <translation>dopo: %1</translation>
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
        <source>Re&amp;try…</source>
        <translation>Rip&amp;rova…</translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation>Ri&amp;prendi…</translation>
    </message>
    <message>
        <source>Reset the la&amp;b…</source>
        <translation>Azzera il la&amp;b…</translation>
    </message>
    <message>
        <source>The lab is empty. Deploy begins a new rehearsal.</source>
        <translation>Il lab è vuoto. Deploy comincia una nuova prova.</translation>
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
        <translation>Mostra la sa&amp;lute</translation>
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
        <source>Open the checklist</source>
        <translation>Apri la lista</translation>
    </message>
</context>
<context>
    <name>castello::RunPanel</name>
    <message>
        <source>Progress of the run</source>
        <translation>Avanzamento dell&apos;esecuzione</translation>
    </message>
    <message>
        <source>Ends the run within a second; it can be resumed</source>
        <translation>Termina l&apos;esecuzione entro un secondo; si può riprendere</translation>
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
        <source>Verifying…</source>
        <translation>Verifica in corso…</translation>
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
        <source>In lab time, which runs %1 times faster than real time</source>
        <translation>Nel tempo del lab, che scorre %1 volte più veloce del reale</translation>
    </message>
    <message>
        <source>The last run of %1 did not finish</source>
        <translation>L&apos;ultima esecuzione di %1 non è stata completata</translation>
    </message>
    <message>
        <source>Completed steps are kept. Resume checks the state, shows what is left, asks, and continues.</source>
        <translation>I passi completati restano validi. Riprendi verifica lo stato, mostra che cosa resta, chiede conferma e prosegue.</translation>
    </message>
    <message>
        <source>Nothing has run yet</source>
        <translation>Ancora nessuna esecuzione</translation>
    </message>
    <message>
        <source>Deploy plans, asks, and then shows every step here while it happens.</source>
        <translation>Deploy pianifica, chiede conferma e poi mostra qui ogni passo mentre si svolge.</translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation>A&amp;nnulla</translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation>Ri&amp;prendi…</translation>
    </message>
    <message>
        <source>Re&amp;try…</source>
        <translation>Rip&amp;rova…</translation>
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
        <source>%1 · lab time, %2× faster</source>
        <comment>steps and times · how fast the lab goes</comment>
        <translation>%1 · tempo del lab, %2× più veloce</translation>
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
        <source>Allow a secret for another server…</source>
        <translation>Autorizza un segreto per un altro server…</translation>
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
        <source>Takes over an existing cluster&apos;s secrets.yaml or control plane config</source>
        <translation>Riprende il secrets.yaml o la configurazione di un control plane di un cluster esistente</translation>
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
        <source>It is saved in the key store, never in the castle file, and replaces an earlier value.</source>
        <translation>Viene salvato nell&apos;archivio delle chiavi, mai nel file del castello, e sostituisce il valore precedente.</translation>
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
        <source>Enter both parts, separated by a colon: ID:SECRET.</source>
        <translation>Inserisci entrambe le parti, separate da due punti: ID:SEGRETO.</translation>
    </message>
    <message>
        <source>“%1” is saved in the key store.</source>
        <translation>«%1» è stato salvato nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Allow a secret for another server</source>
        <translation>Autorizza un segreto per un altro server</translation>
    </message>
    <message>
        <source>Any castle file can then send this secret to that server. Allow only your own servers.</source>
        <translation>Qualsiasi file di castello potrà inviare questo segreto a quel server. Autorizza solo i tuoi server.</translation>
    </message>
    <message>
        <source>Allow</source>
        <translation>Autorizza</translation>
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
        <source>This cannot be undone. Other castles may use the same entry.</source>
        <translation>L&apos;operazione non si può annullare. Altri castelli potrebbero usare la stessa voce.</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Rimuovi</translation>
    </message>
    <message>
        <source>“%1” is no longer in the key store.</source>
        <translation>«%1» non è più nell&apos;archivio delle chiavi.</translation>
    </message>
    <message>
        <source>Updating the key store…</source>
        <translation>Aggiornamento dell&apos;archivio delle chiavi…</translation>
    </message>
</context>
<context>
    <name>castello::ServerBox</name>
    <message>
        <source>1  Server</source>
        <translation>1  Server</translation>
    </message>
    <message>
        <source>Ch&amp;eck server</source>
        <translation>Control&amp;la il server</translation>
    </message>
    <message>
        <source>&amp;Trust this certificate</source>
        <translation>&amp;Fidati di questo certificato</translation>
    </message>
    <message>
        <source>As in the browser: name or address of any host of the cluster</source>
        <translation>Come nel browser: nome o indirizzo di un host qualsiasi del cluster</translation>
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
        <source>Compare it with the SHA-256 fingerprint that the server itself shows: in its web interface under the host, System, Certificates, View Certificate of pve-ssl.pem; or on the host with “pvenode cert info”.</source>
        <translation>Confrontala con l&apos;impronta SHA-256 che mostra il server stesso: nella sua interfaccia web sotto l&apos;host, System, Certificates, View Certificate di pve-ssl.pem; oppure sull&apos;host con “pvenode cert info”.</translation>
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
        <source>Signed by %1, valid until %2.</source>
        <translation>Firmato da %1, valido fino al %2.</translation>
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
        <source>Either it was renewed, or somebody else answers at this address. Nothing was sent. Trust it only after comparing the fingerprint.</source>
        <translation>O è stato rinnovato, o a questo indirizzo risponde qualcun altro. Non è stato inviato nulla. Fidati solo dopo aver confrontato l&apos;impronta.</translation>
    </message>
    <message>
        <source>Is this your server?</source>
        <translation>È il tuo server?</translation>
    </message>
    <message>
        <source>Its certificate is self-signed, as usual for Proxmox, so it cannot be verified. Nothing secret was sent yet.</source>
        <translation>Il suo certificato è autofirmato, come di consueto in Proxmox, quindi non si può verificare. Non è stato ancora inviato nulla di segreto.</translation>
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
        <source>For the castle&apos;s own providers. The lab keeps its own.</source>
        <translation>Per i provider propri del castello. Il lab conserva i suoi.</translation>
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
        <source>F2 on a command records its keys.</source>
        <translation>F2 su un comando ne registra i tasti.</translation>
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
        <source>Use a passphrase file</source>
        <translation>Usa un file con passphrase</translation>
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
        <source>New or existing file</source>
        <translation>File nuovo o esistente</translation>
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
        <source>&amp;Trust</source>
        <translation>&amp;Considera attendibile</translation>
    </message>
</context>
<context>
    <name>castello::SetupPage</name>
    <message>
        <source>Castle file</source>
        <translation>File del castello</translation>
    </message>
    <message>
        <source>It describes the cluster, and holds no secrets.</source>
        <translation>Descrive il cluster e non contiene segreti.</translation>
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
        <source>It decrypts every secret of the cluster.</source>
        <translation>Decifra tutti i segreti del cluster.</translation>
    </message>
    <message>
        <source>Git repositories</source>
        <translation>Repository Git</translation>
    </message>
    <message>
        <source>Castello pushes to them. Flux pulls the workloads.</source>
        <translation>Castello vi esegue il push. Flux scarica i workload.</translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation>Chiave di deploy</translation>
    </message>
    <message>
        <source>Flux needs it to read the workloads repository.</source>
        <translation>Serve a Flux per leggere il repository dei workload.</translation>
    </message>
    <message>
        <source>Other secrets</source>
        <translation>Altri segreti</translation>
    </message>
    <message>
        <source>They are saved in the key store, never in the castle file.</source>
        <translation>Sono salvati nell&apos;archivio delle chiavi, mai nel file del castello.</translation>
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
        <source>Add my key</source>
        <translation>Aggiungi la mia chiave</translation>
    </message>
    <message>
        <source>Back up…</source>
        <translation>Salva una copia…</translation>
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
        <translation>Ready</translation>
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
        <source>Check all again</source>
        <translation>Ricontrolla tutto</translation>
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
        <source>Publishing the site</source>
        <translation>Pubblicazione del sito</translation>
    </message>
    <message>
        <source>Castello cannot check these steps before the deploy. Afterwards, Operate shows what fails.</source>
        <translation>Castello non può verificare questi passi prima del deploy. Dopo, Gestione mostra che cosa non funziona.</translation>
    </message>
    <message>
        <source>Write the files…</source>
        <translation>Scrivi i file…</translation>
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
        <source>secrets.operators of the castle has none of your age recipients, so that you could not read its secrets any more; add yours, or let an operator who stays do this</source>
        <translation>secrets.operators del castello non ha nessuno dei tuoi destinatari age, quindi non potresti più leggere i suoi segreti; aggiungi il tuo, o lascialo fare a un operatore che resta</translation>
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
        <source>also %1</source>
        <translation>anche %1</translation>
    </message>
</context>
<context>
    <name>castello::SiteAccess</name>
    <message>
        <source>The castle has no provider yet: connect to %1, in the Castle menu.</source>
        <translation>Il castello non ha ancora un provider: connettiti a %1, dal menu Castello.</translation>
    </message>
    <message>
        <source>This castle is a sample or was never saved. Save it as your own castle: that gives it an identity of its own.</source>
        <translation>Questo castello è un esempio o non è mai stato salvato. Salvalo come tuo castello: così avrà una sua identità.</translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n error(s); fix them first, see Problems.</source>
        <translation>
            <numerusform>Il castello ha %n errore; prima correggilo, vedi Problemi.</numerusform>
            <numerusform>Il castello ha %n errori; prima correggili, vedi Problemi.</numerusform>
        </translation>
    </message>
    <message>
        <source>The castle cannot be deployed at %1; Castle ▸ Portability report says why.</source>
        <translation>Il deploy del castello su %1 non è possibile; Castello ▸ Rapporto di portabilità dice perché.</translation>
    </message>
    <message>
        <source>%1 (simulated)</source>
        <translation>%1 (simulato)</translation>
    </message>
    <message>
        <source>Lab (simulated)</source>
        <translation>Lab (simulato)</translation>
    </message>
</context>
<context>
    <name>castello::SnapshotCommand</name>
    <message>
        <source>Back up &amp;etcd</source>
        <translation>Backup di &amp;etcd</translation>
    </message>
    <message>
        <source>A backup is being made</source>
        <translation>È in corso un backup</translation>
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
        <source>Saves an etcd snapshot beside the castle, encrypted for its operators. After a loss, restore it with the recover command</source>
        <translation>Salva uno snapshot di etcd accanto al castello, cifrato per i suoi operatori. Dopo una perdita, ripristinalo con “recover” dalla riga di comando</translation>
    </message>
</context>
<context>
    <name>castello::Sops</name>
    <message>
        <source>value at %1</source>
        <translation>valore in %1</translation>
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
        <translation>Stato di salute sconosciuto</translation>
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
        <source>Deployed at %1: %2</source>
        <translation>Distribuito su %1: %2</translation>
    </message>
    <message>
        <source>May be deployed at %1</source>
        <translation>Forse distribuito su %1</translation>
    </message>
</context>
<context>
    <name>castello::Step</name>
    <message>
        <source>Prepare the secrets of %1</source>
        <translation>Preparare i segreti di %1</translation>
    </message>
    <message>
        <source>Put the image on %1</source>
        <translation>Mettere l&apos;immagine su %1</translation>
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
        <source>Copy the versions from Git into the file of %1</source>
        <translation>Copiare le versioni da Git nel file di %1</translation>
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
        <source>Reserve the volumes of %1 for their claims</source>
        <translation>Riservare i volumi di %1 ai loro claim</translation>
    </message>
    <message>
        <source>Wait for Longhorn to read the backup target of %1</source>
        <translation>Attendere che Longhorn legga la destinazione dei backup di %1</translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation>Ripristinare %1</translation>
    </message>
    <message>
        <source>Update the list of volumes of %1</source>
        <translation>Aggiornare l’elenco dei volumi di %1</translation>
    </message>
    <message>
        <source>Renew the OpenTofu project of %1</source>
        <translation>Aggiornare il progetto OpenTofu di %1</translation>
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
        <translation>Migra la VM %1</translation>
    </message>
</context>
<context>
    <name>castello::StepAttempts</name>
    <message>
        <source>a lock of Proxmox that something else holds</source>
        <translation>un lock di Proxmox tenuto da qualcos’altro</translation>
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
        <source>Talos %1 does not understand configs of contract %2; change versions.talos or versions.contract.</source>
        <translation>Talos %1 non comprende le configurazioni del contratto %2; modifica versions.talos o versions.contract.</translation>
    </message>
    <message>
        <source>There is no Talos contract “%1”; set versions.contract to one of: %2.</source>
        <translation>Non esiste un contratto Talos “%1”; imposta versions.contract su uno tra: %2.</translation>
    </message>
    <message>
        <source>The machine sent a kubeconfig archive that cannot be read; try again.</source>
        <translation>La macchina ha inviato un archivio kubeconfig illeggibile; riprova.</translation>
    </message>
    <message>
        <source>Talos %1 does not run Kubernetes %2; change versions.kubernetes.</source>
        <translation>Talos %1 non esegue Kubernetes %2; cambia versions.kubernetes.</translation>
    </message>
    <message>
        <source>The machine sent an archive that cannot be read; try again.</source>
        <translation>La macchina ha inviato un archivio che non si può leggere; riprova.</translation>
    </message>
</context>
<context>
    <name>castello::TargetSwitch</name>
    <message>
        <source>Target</source>
        <translation>Destinazione</translation>
    </message>
    <message>
        <source>Deploy to a simulation on this computer</source>
        <translation>Esegui il deploy in una simulazione su questo computer</translation>
    </message>
    <message>
        <source>Deploy to real machines</source>
        <translation>Esegui il deploy su macchine reali</translation>
    </message>
</context>
<context>
    <name>castello::Text</name>
    <message>
        <source>the network&apos;s own address</source>
        <translation>l&apos;indirizzo della rete stessa</translation>
    </message>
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
        <source>the virtual address</source>
        <translation>l&apos;indirizzo virtuale</translation>
    </message>
    <message>
        <source>the load balancer in front of the control planes</source>
        <translation>il load balancer davanti ai control plane</translation>
    </message>
    <message>
        <source>the range of “%1”</source>
        <translation>l&apos;intervallo di “%1”</translation>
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
        <source>“%1” is no machine of this group; its machines are %2-1, %2-2 and so on</source>
        <translation>“%1” non è una macchina di questo gruppo; le sue macchine sono %2-1, %2-2 e così via</translation>
    </message>
    <message>
        <source>This castle was written for a newer Castello (%1); update Castello</source>
        <translation>Questo castello è stato scritto per un Castello più recente (%1); aggiorna Castello</translation>
    </message>
    <message>
        <source>“%1” is not a version of castle documents; write castello/v1</source>
        <translation>“%1” non è una versione dei documenti di castello; scrivi castello/v1</translation>
    </message>
    <message>
        <source>This document is a “%1”, not a Castle</source>
        <translation>Questo documento è un “%1”, non un Castle</translation>
    </message>
    <message>
        <source>Known here: %1.</source>
        <translation>Valori noti qui: %1.</translation>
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
        <source>a text</source>
        <translation>un testo</translation>
    </message>
    <message>
        <source>“%1” must be a text; YAML takes %2 for something else, so put it in quotes</source>
        <translation>“%1” deve essere un testo; per YAML %2 è un&apos;altra cosa, quindi mettilo tra virgolette</translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation>Scrivi %1</translation>
    </message>
    <message>
        <source>one value</source>
        <translation>un singolo valore</translation>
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
        <source>“%1” is not known for “%2”; write one of: %3</source>
        <translation>“%1” non è noto per “%2”; scrivi uno tra: %3</translation>
    </message>
    <message>
        <source>The key “%1” is not known here</source>
        <translation>La chiave “%1” qui non è nota</translation>
    </message>
    <message>
        <source>The key “%1” is not known here: did you mean %2?</source>
        <translation>La chiave “%1” qui non è nota: si intendeva %2?</translation>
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
        <source>the server with the keys of the disks</source>
        <translation>il server con le chiavi dei dischi</translation>
    </message>
    <message>
        <source>the registry of “%1”</source>
        <translation>il registry di “%1”</translation>
    </message>
    <message>
        <source>“%1” is not a UUID; castello new makes one</source>
        <translation>“%1” non è un UUID; castello new ne crea uno</translation>
    </message>
    <message>
        <source>“%1” is not a host; write provider and host, for example home/%2</source>
        <translation>“%1” non è un host; scrivi provider e host, per esempio home/%2</translation>
    </message>
    <message>
        <source>This patch is no YAML: line %1: %2</source>
        <translation>Questa patch non è YAML: riga %1: %2</translation>
    </message>
    <message>
        <source>A patch is a part of a Talos machine config, for example {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</source>
        <translation>Una patch è una parte di una configurazione Talos, per esempio {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</translation>
    </message>
    <message numerus="yes">
        <source>Fix %n problem(s)</source>
        <translation>
            <numerusform>Correggi %n problema</numerusform>
            <numerusform>Correggi %n problemi</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” is not a file; name a castle file</source>
        <translation>“%1” non è un file; indica un file di castello</translation>
    </message>
    <message>
        <source>There is no file “%1”; check the name, or make a castle with castello new</source>
        <translation>Il file “%1” non esiste; controlla il nome o crea un castello con castello new</translation>
    </message>
    <message>
        <source>“%1” cannot be read; check its permissions</source>
        <translation>“%1” non si può leggere; controllane i permessi</translation>
    </message>
    <message>
        <source>“%1” cannot be read to its end</source>
        <translation>“%1” non si può leggere fino alla fine</translation>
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
        <source>“%1” is larger than 4 MiB; that is no castle file</source>
        <translation>“%1” supera 4 MiB; non è un file di castello</translation>
    </message>
    <message>
        <source>“%1” is no text; open a castle file (*.castle.yaml)</source>
        <translation>“%1” non è un testo; apri un file di castello (*.castle.yaml)</translation>
    </message>
    <message>
        <source>“%1” is not a UTF-8 text; save it in UTF-8</source>
        <translation>“%1” non è un testo UTF-8; salvalo in UTF-8</translation>
    </message>
    <message>
        <source>The text has changed since “%1”; that step cannot be done</source>
        <translation>Il testo è cambiato dopo “%1”; questo passo non si può eseguire</translation>
    </message>
    <message>
        <source>“%1” was changed by another program; open it again</source>
        <translation>“%1” è stato modificato da un altro programma; riaprilo</translation>
    </message>
    <message>
        <source>There is no folder “%1”; make it, or save elsewhere</source>
        <translation>La cartella “%1” non esiste; creala, o salva altrove</translation>
    </message>
    <message>
        <source>“%1” cannot be written; check the permissions of its folder</source>
        <translation>“%1” non si può scrivere; controlla i permessi della sua cartella</translation>
    </message>
    <message>
        <source>“%1” was not saved and is as it was; check the space on its disk</source>
        <translation>“%1” non è stato salvato ed è rimasto com&apos;era; controlla lo spazio sul suo disco</translation>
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
        <source>“%1” cannot be changed without touching something else; edit the text by hand</source>
        <translation>“%1” non si può modificare senza toccare altro; modifica il testo a mano</translation>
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
        <source>There is a “%1” already; choose another name</source>
        <translation>C&apos;è già un “%1”; scegli un altro nome</translation>
    </message>
    <message>
        <source>There is no “%1” in the text</source>
        <translation>Nel testo non c&apos;è “%1”</translation>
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
        <source>Write names with their values: name=value, name=value</source>
        <translation>Scrivi i nomi con i loro valori: nome=valore, nome=valore</translation>
    </message>
    <message>
        <source>“%1” does not fit here. %2</source>
        <translation>“%1” non va bene qui. %2</translation>
    </message>
    <message>
        <source>“%1” does not fit here. Write it like %2.</source>
        <comment>value, examples</comment>
        <translation>“%1” non va bene qui. Scrivilo come %2.</translation>
    </message>
    <message>
        <source>That looks like a secret; secrets never go in a castle file</source>
        <translation>Sembra un segreto; i segreti non vanno mai in un file di castello</translation>
    </message>
    <message>
        <source>The text cannot be read now; correct it in the text view first</source>
        <translation>Il testo ora non si può leggere; correggilo prima nella vista del testo</translation>
    </message>
    <message>
        <source>This must not be empty</source>
        <translation>Questo campo non può essere vuoto</translation>
    </message>
    <message>
        <source>Set %1 of %2 to %3</source>
        <comment>undo</comment>
        <translation>Imposta %1 di %2 su %3</translation>
    </message>
    <message>
        <source>Reset %1 of %2</source>
        <comment>undo</comment>
        <translation>Reimposta %1 di %2</translation>
    </message>
    <message>
        <source>There is no patch “%1” beside the castle that could be read</source>
        <translation>Accanto al castello non c’è una patch “%1” che si possa leggere</translation>
    </message>
    <message>
        <source>“%1” is larger than 1 MiB; that is no patch</source>
        <translation>“%1” supera 1 MiB; non è una patch</translation>
    </message>
    <message>
        <source>“%1” is no YAML: line %2: %3</source>
        <translation>“%1” non è YAML: riga %2: %3</translation>
    </message>
    <message>
        <source>“%1” is no part of a Talos machine config</source>
        <translation>“%1” non è parte di una configurazione Talos</translation>
    </message>
    <message>
        <source>Save the castle first: “%1” is looked for beside it</source>
        <translation>Prima salva il castello: “%1” viene cercato accanto a esso</translation>
    </message>
    <message>
        <source>Line %1 of “%2” seems to hold a secret in clear; take it out</source>
        <translation>La riga %1 di “%2” sembra contenere un segreto in chiaro; toglilo</translation>
    </message>
    <message>
        <source>The text cannot be edited piece by piece; edit it by hand</source>
        <translation>Il testo non si può modificare pezzo per pezzo; modificalo a mano</translation>
    </message>
    <message>
        <source>It is nested too deeply</source>
        <translation>L&apos;annidamento è troppo profondo</translation>
    </message>
    <message>
        <source>A key is no text</source>
        <translation>Una chiave non è un testo</translation>
    </message>
    <message numerus="yes">
        <source>“%1” has no room for %n more machine(s); make it larger, or take addresses from something else</source>
        <translation>
            <numerusform>“%1” non ha posto per %n macchina in più; ingrandiscila, o libera indirizzi occupati da altro</numerusform>
            <numerusform>“%1” non ha posto per %n macchine in più; ingrandiscila, o libera indirizzi occupati da altro</numerusform>
        </translation>
    </message>
    <message>
        <source>Rename group %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina il gruppo %1 in %2</translation>
    </message>
    <message>
        <source>“%1” would come at another place among the networks of a group, and give its machines other hardware addresses; choose a name that keeps the alphabetical order</source>
        <translation>“%1” finirebbe in un&apos;altra posizione tra le reti di un gruppo e darebbe alle sue macchine altri indirizzi hardware; scegli un nome che mantenga l&apos;ordine alfabetico</translation>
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
        <source>“%1” is no name; write small letters, digits and dashes</source>
        <translation>“%1” non è un nome; scrivi lettere minuscole, cifre e trattini</translation>
    </message>
    <message>
        <source>This item has no name of its own</source>
        <translation>Questo elemento non ha un nome proprio</translation>
    </message>
    <message>
        <source>%1 would have to be made anew, and etcd does not answer, so that nobody knows what it holds; bring the control planes up first, or destroy the castle</source>
        <translation>%1 andrebbe ricreato ed etcd non risponde, quindi nessuno sa che cosa contenga; riporta prima in funzione i control plane, o distruggi il castello</translation>
    </message>
    <message>
        <source>%1 is at %2 by its VM and at %3 by the castle, and does not answer at either; see that it runs, then deploy again</source>
        <translation>%1 è a %2 secondo la sua VM e a %3 nel castello, e non risponde a nessuno dei due; controlla che sia in funzione, poi esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>%1 would have to be made anew, and it is the only control plane: the cluster would be lost. Deploy a second control plane first, or destroy the castle and deploy it again</source>
        <translation>%1 andrebbe ricreato ed è l’unico control plane: il cluster andrebbe perso. Esegui prima il deploy di un secondo control plane, o distruggi il castello e rifallo</translation>
    </message>
    <message>
        <source>%1 have to be made anew one after the other, and the Kubernetes API does not answer; bring the cluster up first</source>
        <translation>%1 vanno ricreati uno dopo l’altro e l’API di Kubernetes non risponde; riporta prima in funzione il cluster</translation>
    </message>
    <message>
        <source>%1 is to have the address %2, where %3 still is; deploy the new addresses first, then the new machine</source>
        <translation>%1 deve avere l’indirizzo %2, dove si trova ancora %3; esegui prima il deploy dei nuovi indirizzi, poi della nuova macchina</translation>
    </message>
    <message>
        <source>%1 would take over each other&apos;s addresses; give them free ones first</source>
        <translation>%1 si scambierebbero gli indirizzi; assegnane prima di liberi</translation>
    </message>
    <message>
        <source>the Kubernetes API is away while %1 restarts; only with three control planes or more does it stay</source>
        <translation>l’API di Kubernetes non risponde mentre %1 si riavvia; resta disponibile solo con almeno tre control plane</translation>
    </message>
    <message>
        <source>etcd does not answer, so that control plane %1 cannot leave it; start the control planes first, or destroy the castle</source>
        <translation>etcd non risponde, quindi il control plane %1 non può lasciarlo; avvia prima i control plane, o distruggi il castello</translation>
    </message>
    <message>
        <source>%1 is the last member of etcd: without it the cluster is lost. Keep it, deploy so that others join it, and take it away then</source>
        <translation>%1 è l’ultimo membro di etcd: senza di esso il cluster è perso. Tienilo, esegui il deploy perché altri vi si uniscano, e solo allora toglilo</translation>
    </message>
    <message>
        <source>without control plane %1 only %2 of %3 etcd members would answer, which is no majority; bring the other control planes up first, or destroy the castle</source>
        <translation>senza il control plane %1 risponderebbero solo %2 membri etcd su %3, che non sono la maggioranza; riporta prima in funzione gli altri control plane, o distruggi il castello</translation>
    </message>
    <message>
        <source>%1 has no machine any more and is taken out of etcd, where it would count as a member that is down</source>
        <translation>%1 non ha più una macchina e viene tolto da etcd, dove conterebbe come un membro fuori servizio</translation>
    </message>
    <message>
        <source>files change so that Longhorn and Cilium stay when somebody takes their lines out of Git: from now on only a plan removes them. That restarts nothing</source>
        <translation>dei file cambiano perché Longhorn e Cilium restino quando qualcuno toglie le loro righe da Git: d’ora in poi li rimuove solo un piano. Non si riavvia nulla</translation>
    </message>
    <message>
        <source>the control planes&apos; configs change so that what installs Cilium there never removes one that has run. That restarts nothing</source>
        <translation>le configurazioni dei control plane cambiano perché ciò che vi installa Cilium non ne rimuova mai uno che ha già funzionato. Non si riavvia nulla</translation>
    </message>
    <message>
        <source>machines that are to hold data get the label %1, and on others Longhorn makes no disks any more. Those that it has stay in use, and nothing restarts</source>
        <translation>le macchine che devono contenere dati ricevono la label %1, e sulle altre Longhorn non crea più dischi. Quelli che ha restano in uso, e non si riavvia nulla</translation>
    </message>
    <message>
        <source>%1 is protected, and without components.longhorn every volume that Longhorn keeps would be lost; put it back, or set metadata.protected to false</source>
        <translation>%1 è protetto, e senza components.longhorn andrebbe perso ogni volume conservato da Longhorn; rimettilo, oppure imposta metadata.protected su false</translation>
    </message>
    <message numerus="yes">
        <source>the castle has other operators than its secrets were encrypted for: they are encrypted anew, for %n operator(s). Whoever left still knows them, from Git&apos;s history as well</source>
        <translation>
            <numerusform>il castello ha altri operatori rispetto a quelli per cui i suoi segreti furono cifrati: vengono cifrati di nuovo, per %n operatore. Chi se n&apos;è andato li conosce ancora, anche dalla storia di Git</numerusform>
            <numerusform>il castello ha altri operatori rispetto a quelli per cui i suoi segreti furono cifrati: vengono cifrati di nuovo, per %n operatori. Chi se n&apos;è andato li conosce ancora, anche dalla storia di Git</numerusform>
        </translation>
    </message>
    <message>
        <source>the castle has no Longhorn any more: it is uninstalled, and what it keeps is lost: %1</source>
        <translation>il castello non ha più Longhorn: viene disinstallato, e ciò che contiene è perso: %1</translation>
    </message>
    <message>
        <source>somebody changed these files of the workloads repository where the castle would change them too; they stay as they are: %1</source>
        <translation>qualcuno ha modificato questi file del repository dei workload proprio dove li cambierebbe il castello; restano come sono: %1</translation>
    </message>
    <message>
        <source>it could not be read (%1)</source>
        <translation>non è stato possibile leggerla (%1)</translation>
    </message>
    <message>
        <source>another VM of its name could not be read, and may be the same machine; see that its host answers</source>
        <translation>un&apos;altra VM con lo stesso nome non è leggibile, e potrebbe essere la stessa macchina; verifica che il suo host risponda</translation>
    </message>
    <message>
        <source>VM %1 has the same SMBIOS UUID, as a restored backup does; delete one of the two</source>
        <translation>la VM %1 ha lo stesso UUID SMBIOS, come capita con un backup ripristinato; elimina una delle due</translation>
    </message>
    <message>
        <source>a deploy cloned it and was interrupted, and the journal that knows it is not on this computer; deploy there again, or delete it</source>
        <translation>un deploy l’ha clonata ed è stato interrotto, e il journal che la conosce non è su questo computer; ripeti lì il deploy, o eliminala</translation>
    </message>
    <message>
        <source>a deploy cloned it and was interrupted, and since then it was used or copied; delete the copy, or all of them</source>
        <translation>un deploy l’ha clonata ed è stato interrotto, e da allora è stata usata o copiata; elimina la copia, o tutte</translation>
    </message>
    <message>
        <source>it has the tags of one of our machines and no deploy made it, as with a copy made by hand; remove these tags, and it is yours</source>
        <translation>ha i tag di una delle nostre macchine e nessun deploy l&apos;ha creata, come in una copia fatta a mano; rimuovi questi tag e la VM è tua</translation>
    </message>
    <message>
        <source>its SMBIOS UUID is not the one in its description, as with a clone made by hand; remove our line from its description and our tag, and it is yours</source>
        <translation>il suo UUID SMBIOS non è quello nella sua descrizione, come in un clone fatto a mano; rimuovendo la nostra riga dalla descrizione e il nostro tag, la VM diventa di chi l&apos;ha clonata</translation>
    </message>
    <message>
        <source>it was made a template</source>
        <translation>è stata trasformata in un template</translation>
    </message>
    <message>
        <source>Put the ISO on %1</source>
        <translation>Mettere la ISO su %1</translation>
    </message>
    <message>
        <source>Clone VM %1 from template %2</source>
        <translation>Clonare la VM %1 dal template %2</translation>
    </message>
    <message>
        <source>the castle has no control plane; ask for at least one, or destroy the castle to take everything away</source>
        <translation>il castello non ha control plane; chiedine almeno uno, o distruggi il castello per eliminare tutto</translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be %3, which would be made a second time; see that its host answers, and try again. If the host is lost for good, take its machines out of the castle (absent: true)</source>
        <translation>la VM %1 su %2 non si è potuta leggere e può essere %3, che verrebbe creata una seconda volta; controlla che il suo host risponda e riprova. Se l’host è perso per sempre, togli le sue macchine dal castello (absent: true)</translation>
    </message>
    <message>
        <source>VM %1 may be %2, but is not surely ours, so that neither is touched; settle what the note says about it, or remove it</source>
        <translation>la VM %1 potrebbe essere %2, ma non è certo che sia nostra, quindi nessuna delle due viene toccata; risolvi quanto dice la nota al riguardo, o rimuovila</translation>
    </message>
    <message>
        <source>a machine that was made under another name of its group is called %1 already; rename the group that is to have the new one</source>
        <translation>una macchina creata quando il suo gruppo aveva un altro nome si chiama già %1; rinomina il gruppo che deve avere quella nuova</translation>
    </message>
    <message>
        <source>removed from the castle</source>
        <translation>rimossa dal castello</translation>
    </message>
    <message>
        <source>the VMs of this castle carry the name “%1”, but its file says “%2”; write the old name again, or give the castle an id of its own</source>
        <translation>le VM di questo castello portano il nome “%1”, ma il suo file dice “%2”; ripristina il vecchio nome, o dai al castello un id proprio</translation>
    </message>
    <message>
        <source>VM %1 is left alone: %2</source>
        <translation>la VM %1 non viene toccata: %2</translation>
    </message>
    <message>
        <source>VM %1 is locked by its host (%2); what is to be done to it fails until that ends</source>
        <translation>la VM %1 è bloccata dal suo host (%2); quanto va fatto su di essa fallisce finché il blocco non termina</translation>
    </message>
    <message>
        <source>VM %1 is not ours and stays</source>
        <translation>la VM %1 non è nostra e resta</translation>
    </message>
    <message>
        <source>machines of %1 keep the names that they were made with: %2</source>
        <translation>le macchine di %1 mantengono il nome con cui sono state create: %2</translation>
    </message>
    <message>
        <source>%1 is protected: this plan is refused until metadata.protected is false</source>
        <translation>%1 è protetto: questo piano viene rifiutato finché metadata.protected non è false</translation>
    </message>
    <message>
        <source>%1 does not answer, so it goes without being drained</source>
        <translation>%1 non risponde, quindi esce senza drain</translation>
    </message>
    <message>
        <source>everything on disk %1 (%2)</source>
        <translation>tutto ciò che è sul disco %1 (%2)</translation>
    </message>
    <message>
        <source>Kubernetes node %1 has no machine any more and is deleted</source>
        <translation>il nodo Kubernetes %1 non ha più una macchina e viene eliminato</translation>
    </message>
    <message>
        <source>%1 runs Kubernetes %2, and the castle names the older %3, to which a cluster cannot go back; write %2 as versions.kubernetes</source>
        <translation>%1 esegue Kubernetes %2, mentre il castello indica la versione precedente %3, a cui un cluster non può tornare; scrivi %2 come versions.kubernetes</translation>
    </message>
    <message>
        <source>the cluster lives with another pod network, or with other addresses of pods and services, than the castle says (cluster.cni, cluster.dualStack and the subnets there), and cannot change them; write the old ones again, or destroy the castle and deploy it anew</source>
        <translation>il cluster vive con un’altra rete dei pod, o con altri indirizzi di pod e servizi, rispetto a quanto dice il castello (cluster.cni, cluster.dualStack e le sottoreti lì indicate), e non può cambiarli; riscrivi quelli vecchi, oppure distruggi il castello e rifai il deploy</translation>
    </message>
    <message>
        <source>%1 lives with disks that are encrypted in another way, or not at all, than cluster.diskEncryption says, and could not read them after its next start; write the old value again, or destroy the castle and deploy it anew</source>
        <translation>%1 vive con dischi non cifrati, o cifrati in modo diverso da come dice cluster.diskEncryption, e dopo il prossimo avvio non potrebbe leggerli; riscrivi il vecchio valore, oppure distruggi il castello e rifai il deploy</translation>
    </message>
    <message>
        <source>from their next start on, the machines ask %1 for the keys of their disks; it must know those that they have</source>
        <translation>dal prossimo avvio le macchine chiedono a %1 le chiavi dei loro dischi; deve conoscere quelle che hanno</translation>
    </message>
    <message>
        <source>these machines run another Talos than %1, and go on with it: %2. “%3” upgrades the first of them</source>
        <translation>queste macchine eseguono un Talos diverso da %1 e continuano così: %2. “%3” aggiorna la prima</translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation>Usa %1</translation>
    </message>
    <message>
        <source>This is not the address of a Proxmox server; write it like https://192.168.1.10:8006</source>
        <translation>Questo non è l&apos;indirizzo di un server Proxmox; scrivilo come https://192.168.1.10:8006</translation>
    </message>
    <message>
        <source>This is not a SHA-256 fingerprint; write 32 pairs of hexadecimal digits with colons</source>
        <translation>Questa non è un&apos;impronta SHA-256; scrivi 32 coppie di cifre esadecimali separate da due punti</translation>
    </message>
    <message>
        <source>This is not a certificate; write what stands in /etc/pve/pve-root-ca.pem of the server</source>
        <translation>Questo non è un certificato; scrivi ciò che sta in /etc/pve/pve-root-ca.pem del server</translation>
    </message>
    <message>
        <source>“%1” is used by “%2”, and there is no bridge for it here</source>
        <translation>“%1” è usata da “%2”, ma qui non c&apos;è un bridge per essa</translation>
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
    <message>
        <source>“%1” cannot be a provider&apos;s name; take letters, digits and hyphens</source>
        <translation>“%1” non può essere il nome di un provider; usa lettere, cifre e trattini</translation>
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
        <source>Or take the host out of the Proxmox cluster (pvecm delnode)</source>
        <translation>Oppure togli l’host dal cluster Proxmox (pvecm delnode)</translation>
    </message>
    <message>
        <source>%1 has the disk %2 (%3), which the castle does not ask for; it stays</source>
        <translation>%1 ha il disco %2 (%3), che il castello non chiede; resta dov’è</translation>
    </message>
    <message>
        <source>disks never shrink, so that these stay larger than the castle says: %1</source>
        <translation>i dischi non si rimpiccioliscono mai, quindi questi restano più grandi di quanto dice il castello: %1</translation>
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
        <source>Use the default type</source>
        <translation>Usa il tipo predefinito</translation>
    </message>
    <message>
        <source>The machines are cloned from a template, so that “%1” has no meaning; remove one of the two</source>
        <translation>Le macchine sono clonate da un template, perciò “%1” non ha significato; togli uno dei due</translation>
    </message>
    <message>
        <source>Remove “%1”</source>
        <translation>Togli “%1”</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a template; write its name, or its VMID</source>
        <translation>“%1” non può essere il nome di un template; scrivi il nome, o il VMID</translation>
    </message>
    <message>
        <source>VMID %1 is on one host, and there are machines on %2</source>
        <translation>Il VMID %1 è su un solo host, e ci sono macchine su %2</translation>
    </message>
    <message>
        <source>a clone comes to be where its template is: make one on each of these hosts, and write the name that all of them have</source>
        <translation>un clone nasce dov’è il suo template: creane uno su ciascuno di questi host e scrivi il nome che hanno tutti</translation>
    </message>
    <message>
        <source>Without a template nothing is cloned</source>
        <translation>Senza un template non si clona nulla</translation>
    </message>
    <message>
        <source>Remove “linkedClone”</source>
        <translation>Togli “linkedClone”</translation>
    </message>
    <message>
        <source>Use %1-%2</source>
        <translation>Usa %1-%2</translation>
    </message>
    <message>
        <source>Proxmox has VMIDs from %1 to %2</source>
        <translation>Proxmox ha VMID da %1 a %2</translation>
    </message>
    <message numerus="yes">
        <source>This range is too small for %n machine(s)</source>
        <translation>
            <numerusform>Questo intervallo è troppo piccolo per %n macchina</numerusform>
            <numerusform>Questo intervallo è troppo piccolo per %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” has VMID %2 as well; take ranges that do not meet</source>
        <translation>Anche “%1” ha il VMID %2; scegli intervalli che non si sovrappongano</translation>
    </message>
    <message>
        <source>The castle&apos;s schema cannot be read; install Castello again</source>
        <translation>Lo schema del castello non si può leggere; reinstalla Castello</translation>
    </message>
    <message>
        <source>The gateway %1 is no address for a machine in %2</source>
        <translation>Il gateway %1 non è un indirizzo per una macchina in %2</translation>
    </message>
    <message>
        <source>Write the address of your router in this network, or correct the network itself.</source>
        <translation>Scrivi l’indirizzo del tuo router in questa rete, o correggi la rete stessa.</translation>
    </message>
    <message>
        <source>The DHCP range is not inside %1</source>
        <translation>L&apos;intervallo DHCP non è all&apos;interno di %1</translation>
    </message>
    <message>
        <source>Write the range that your router gives out in this network, or nothing when none does.</source>
        <translation>Scrivi l’intervallo che il tuo router assegna in questa rete, o niente se nessuno lo fa.</translation>
    </message>
    <message>
        <source>%1 overlaps %2 of “%3”; take another network</source>
        <translation>%1 si sovrappone a %2 di “%3”; scegli un&apos;altra rete</translation>
    </message>
    <message>
        <source>“%1” is on no network; write a range of addresses for one</source>
        <translation>“%1” non è su nessuna rete; scrivi un intervallo di indirizzi per almeno una</translation>
    </message>
    <message>
        <source>There is no network “%1”; known are: %2</source>
        <translation>La rete “%1” non esiste; quelle note sono: %2</translation>
    </message>
    <message>
        <source>%1 is not inside %2</source>
        <translation>%1 non è all&apos;interno di %2</translation>
    </message>
    <message numerus="yes">
        <source>%1 is too small for %n machine(s)</source>
        <translation>
            <numerusform>%1 è troppo piccolo per %n macchina</numerusform>
            <numerusform>%1 è troppo piccolo per %n macchine</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in %2 and in %3; an address can have one use only</source>
        <translation>%1 ha due usi: %2 e %3; un indirizzo può averne uno solo</translation>
    </message>
    <message>
        <source>Take other addresses in “%1” or in “%2”.</source>
        <translation>Scegli altri indirizzi in “%1” o in “%2”.</translation>
    </message>
    <message>
        <source>Kubernetes has no address yet; give it a virtual one (vip)</source>
        <translation>Kubernetes non ha ancora un indirizzo; dagliene uno virtuale (vip)</translation>
    </message>
    <message>
        <source>“%1” is no host name</source>
        <translation>“%1” non è un nome host</translation>
    </message>
    <message>
        <source>Write it without https:// and without a port.</source>
        <translation>Scrivilo senza https:// e senza porta.</translation>
    </message>
    <message>
        <source>The virtual address %1 is in none of the networks</source>
        <translation>L&apos;indirizzo virtuale %1 non è in nessuna delle reti</translation>
    </message>
    <message>
        <source>An endpoint address must be that of the only control plane; with several, write vip</source>
        <translation>L&apos;indirizzo dell&apos;endpoint deve essere quello dell&apos;unico control plane; se sono più d&apos;uno, scrivi vip</translation>
    </message>
    <message>
        <source>“%1” is on %2, and each has a gateway; leave it to the one on which the machines are to talk to each other</source>
        <translation>“%1” è su %2, e ognuna ha un gateway; lascialo a quella su cui le macchine devono parlarsi</translation>
    </message>
    <message>
        <source>The cluster&apos;s endpoint is an address in none of them, or a name, so it does not tell which one that is.</source>
        <translation>L’endpoint del cluster è un indirizzo esterno a tutte, o un nome, quindi non dice quale sia.</translation>
    </message>
    <message>
        <source>The pool %1 is in none of the networks</source>
        <translation>Il pool %1 non è in nessuna delle reti</translation>
    </message>
    <message>
        <source>Take addresses of a network of the castle that nothing else uses, machines and DHCP included.</source>
        <translation>Scegli indirizzi di una rete del castello che nient’altro usa, macchine e DHCP compresi.</translation>
    </message>
    <message>
        <source>%1 is not in the load balancer&apos;s pool (components.metallb.pool)</source>
        <translation>%1 non è nel pool del load balancer (components.metallb.pool)</translation>
    </message>
    <message>
        <source>Take an address of the pool.</source>
        <translation>Scegli un indirizzo del pool.</translation>
    </message>
    <message>
        <source>“%1” is no image</source>
        <translation>“%1” non è un’immagine</translation>
    </message>
    <message>
        <source>Write its registry, name and version: ghcr.io/tazlab/blog:1.4.</source>
        <translation>Scrivi registry, nome e versione: ghcr.io/tazlab/blog:1.4.</translation>
    </message>
    <message>
        <source>“%1” has no version, and may be another image at the next deploy</source>
        <translation>“%1” non ha una versione, e al prossimo deploy può essere un’altra immagine</translation>
    </message>
    <message>
        <source>Add the version: %1:1.4.</source>
        <translation>Aggiungi la versione: %1:1.4.</translation>
    </message>
    <message>
        <source>Images cannot be tagged with the branch “%1”</source>
        <translation>Le immagini non si possono taggare con il branch “%1”</translation>
    </message>
    <message>
        <source>Take one of letters, digits, dots and dashes: main.</source>
        <translation>Prendine uno di lettere, cifre, punti e trattini: main.</translation>
    </message>
    <message>
        <source>Flux cannot write new versions to %1</source>
        <translation>Flux non può scrivere nuove versioni in %1</translation>
    </message>
    <message>
        <source>Write gitops.workloads.remote with ssh://: then the cluster has a key.</source>
        <translation>Scrivi gitops.workloads.remote con ssh://: allora il cluster ha una chiave.</translation>
    </message>
    <message>
        <source>Until there is an image, an empty web server runs, which answers on port %1 only</source>
        <translation>Finché non c&apos;è un&apos;immagine gira un server web vuoto, che risponde solo sulla porta %1</translation>
    </message>
    <message>
        <source>Give the image the version that is to run first.</source>
        <translation>Dai all&apos;immagine la versione che deve girare per prima.</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of an application</source>
        <translation>“%1” non può essere il nome di un’applicazione</translation>
    </message>
    <message>
        <source>Write up to %1 small letters, digits and dashes, a letter first.</source>
        <translation>Scrivi fino a %1 lettere minuscole, cifre e trattini, con una lettera all&apos;inizio.</translation>
    </message>
    <message>
        <source>“%1” is the namespace of something else</source>
        <translation>“%1” è il namespace di qualcos’altro</translation>
    </message>
    <message>
        <source>Give the application another name.</source>
        <translation>Dai all&apos;applicazione un altro nome.</translation>
    </message>
    <message>
        <source>Nothing gives the ingress an address, and it waits for one for ever</source>
        <translation>Nulla dà un indirizzo all&apos;ingress, che lo attende per sempre</translation>
    </message>
    <message>
        <source>“%1” is not a valid host name</source>
        <translation>“%1” non è un nome host valido</translation>
    </message>
    <message>
        <source>Write a name, without https:// and without a path.</source>
        <translation>Scrivi un nome, senza https:// e senza percorso.</translation>
    </message>
    <message>
        <source>%1 already routes to “%2”</source>
        <translation>%1 è già instradato a “%2”</translation>
    </message>
    <message>
        <source>Give each application its own host name.</source>
        <translation>Dai a ogni applicazione un nome host diverso.</translation>
    </message>
    <message>
        <source>No ingress serves %1: the castle has none</source>
        <translation>Nessun ingress serve %1: il castello non ne ha</translation>
    </message>
    <message>
        <source>Add components.traefik, and free addresses of a network as components.metallb.pool.</source>
        <translation>Aggiungi components.traefik, e indirizzi liberi di una rete in components.metallb.pool.</translation>
    </message>
    <message>
        <source>Nothing installs the components: the castle has no Flux</source>
        <translation>Nulla installa i componenti: il castello non ha Flux</translation>
    </message>
    <message>
        <source>Applications reach the cluster through Flux, which is not there</source>
        <translation>Le applicazioni arrivano sul cluster tramite Flux, che non c’è</translation>
    </message>
    <message>
        <source>%1 cannot be the IPv6 subnet of %2</source>
        <translation>%1 non può essere la subnet IPv6 di %2</translation>
    </message>
    <message>
        <source>The network itself has IPv4 addresses, and this one is a /64 or larger, for example fd00:1::/64.</source>
        <translation>La rete stessa ha indirizzi IPv4, e questa è una /64 o più grande, per esempio fd00:1::/64.</translation>
    </message>
    <message>
        <source>The gateway %1 is not in the network&apos;s IPv6 subnet</source>
        <translation>Il gateway %1 non è nella subnet IPv6 della rete</translation>
    </message>
    <message>
        <source>Write the address that your router has there, or nothing where the router tells it by itself.</source>
        <translation>Scrivi l&apos;indirizzo che il tuo router ha lì, o nulla se il router lo comunica da sé.</translation>
    </message>
    <message>
        <source>%1 is the gateway, and %2 gets it, too</source>
        <translation>%1 è il gateway, e lo riceve anche %2</translation>
    </message>
    <message>
        <source>The IPv6 addresses of machines end like their IPv4 ones: give the group another range, or your router another address.</source>
        <translation>Gli indirizzi IPv6 delle macchine finiscono come quelli IPv4: dai al gruppo un altro intervallo, o al router un altro indirizzo.</translation>
    </message>
    <message>
        <source>cluster.%1 has IPv4 addresses, and cluster.%1Ipv6 has IPv6 ones.</source>
        <translation>cluster.%1 ha indirizzi IPv4, e cluster.%1Ipv6 ha quelli IPv6.</translation>
    </message>
    <message>
        <source>Pods are to have IPv6 addresses, and the machines of “%1” have none</source>
        <translation>I pod devono avere indirizzi IPv6, e le macchine di “%1” non ne hanno</translation>
    </message>
    <message>
        <source>Write an IPv6 network in networks.%1.ipv6.</source>
        <translation>Scrivi una rete IPv6 in networks.%1.ipv6.</translation>
    </message>
    <message>
        <source>Give pods IPv4 addresses only</source>
        <translation>Dai ai pod solo indirizzi IPv4</translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 has it, too; an address can have one use only</source>
        <translation>%1 appartiene a %2, e ce l’ha anche %3; un indirizzo può avere un solo uso</translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 has it, too; that is right only where this server runs on the cluster</source>
        <translation>%1 appartiene a %2, e ce l’ha anche %3; è giusto solo se questo server gira sul cluster</translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 reaches over it; no machine has it yet</source>
        <translation>%1 appartiene a %2, e %3 lo comprende; nessuna macchina lo ha ancora</translation>
    </message>
    <message>
        <source>Take other addresses in “%1”.</source>
        <translation>Usa altri indirizzi in “%1”.</translation>
    </message>
    <message>
        <source>Take other addresses in “%1”, or correct “%2”.</source>
        <translation>Usa altri indirizzi in “%1”, o correggi “%2”.</translation>
    </message>
    <message>
        <source>This remote holds a password or token, for everybody to read</source>
        <translation>Questo indirizzo contiene una password o un token, leggibile da tutti</translation>
    </message>
    <message>
        <source>Take it out, revoke it, and keep a new one with “castello secret set NAME”; credentials names it.</source>
        <translation>Toglilo, revocalo e conservane uno nuovo con “castello secret set NOME”; indicane il nome in credentials.</translation>
    </message>
    <message>
        <source>This remote is an example; enter the address of your own repository</source>
        <translation>Questo remote è un esempio; inserisci l&apos;indirizzo del tuo repository</translation>
    </message>
    <message>
        <source>Flux does not reach this remote; write an address with ssh:// or https://</source>
        <translation>Flux non raggiunge questo remote; scrivi un indirizzo con ssh:// o https://</translation>
    </message>
    <message>
        <source>Flux needs the remote as an address: write %1</source>
        <translation>A Flux serve il remote come indirizzo: scrivi %1</translation>
    </message>
    <message>
        <source>“%1” is no folder within the repository</source>
        <translation>“%1” non è una cartella dentro il repository</translation>
    </message>
    <message>
        <source>Write the way to it from the repository&apos;s top: clusters/home.</source>
        <translation>Scrivi il percorso a partire dalla cima del repository: clusters/home.</translation>
    </message>
    <message>
        <source>Write small letters, digits and dashes, with a letter or digit at both ends.</source>
        <translation>Scrivi lettere minuscole, cifre e trattini, con una lettera o una cifra a entrambe le estremità.</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a castle</source>
        <translation>“%1” non può essere il nome di un castello</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a group: its machines are called after it</source>
        <translation>“%1” non può essere il nome di un gruppo: le sue macchine ne prendono il nome</translation>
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
        <source>Give the group that was never deployed another id.</source>
        <translation>Dai un altro id al gruppo di cui non è mai stato fatto il deploy.</translation>
    </message>
    <message>
        <source>“%1” is not an e-mail address</source>
        <translation>“%1” non è un indirizzo e-mail</translation>
    </message>
    <message>
        <source>Write the one at which Let’s Encrypt reaches you.</source>
        <translation>Scrivi quello a cui Let’s Encrypt ti raggiunge.</translation>
    </message>
    <message>
        <source>Nothing says which token opens your DNS</source>
        <translation>Nulla dice quale token apre il tuo DNS</translation>
    </message>
    <message>
        <source>Keep one that may edit the zone with “castello secret set NAME”, and write that name here.</source>
        <translation>Conservane uno che può modificare la zona con “castello secret set NOME”, e scrivi qui quel nome.</translation>
    </message>
    <message>
        <source>Kubernetes does not take the label “%1=%2”</source>
        <translation>Kubernetes non accetta l&apos;etichetta “%1=%2”</translation>
    </message>
    <message>
        <source>Names and values are up to 63 letters, digits, dashes, dots and underscores; a domain may stand before the name.</source>
        <translation>Nomi e valori hanno al massimo 63 lettere, cifre, trattini, punti e trattini bassi; prima del nome può stare un dominio.</translation>
    </message>
    <message>
        <source>Kubernetes refuses a worker that labels itself “%1”</source>
        <translation>Kubernetes rifiuta un worker che si dà l&apos;etichetta “%1”</translation>
    </message>
    <message>
        <source>Labels of kubernetes.io are its own; take a domain of yours. With one that is refused, the machine gets none at all.</source>
        <translation>Le label di kubernetes.io sono riservate; usa un tuo dominio. Se una viene rifiutata, la macchina non ne riceve nessuna.</translation>
    </message>
    <message>
        <source>Remove the label</source>
        <translation>Rimuovi l&apos;etichetta</translation>
    </message>
    <message>
        <source>%1 is too large or too small for services; take one from /%2 to /%3</source>
        <translation>%1 è troppo grande o troppo piccola per i servizi; prendine una da /%2 a /%3</translation>
    </message>
    <message>
        <source>%1 is more than Kubernetes can give to machines; take a /%2 or a smaller one</source>
        <translation>%1 è più di quanto Kubernetes possa dare alle macchine; prendine una /%2 o più piccola</translation>
    </message>
    <message>
        <source>%1 has room for the pods of %2 machines, and there are %3; take a larger one</source>
        <translation>%1 ha posto per i pod di %2 macchine, e sono %3; prendine una più grande</translation>
    </message>
    <message>
        <source>Each machine gets a /%1 of it for its pods.</source>
        <translation>Ogni macchina ne riceve una /%1 per i suoi pod.</translation>
    </message>
    <message>
        <source>Without kube-proxy nothing routes services to their pods: flannel does not</source>
        <translation>Senza kube-proxy nulla instrada i servizi ai loro pod: flannel non lo fa</translation>
    </message>
    <message>
        <source>“%1=%2” is no taint; write it like %3</source>
        <translation>“%1=%2” non è un taint; scrivilo come %3</translation>
    </message>
    <message>
        <source>Workers refuse a config with %1; move this patch to the group of the control planes</source>
        <translation>I worker rifiutano una configurazione con %1; sposta questa patch nel gruppo dei control plane</translation>
    </message>
    <message>
        <source>“%1” is no address of a registry; write it like %2</source>
        <translation>“%1” non è l&apos;indirizzo di un registry; scrivilo come %2</translation>
    </message>
    <message>
        <source>There is no provider “%1”; known are: %2</source>
        <translation>Il provider “%1” non esiste; quelli noti sono: %2</translation>
    </message>
    <message>
        <source>%1 of memory is too little for Talos; give %2 at least</source>
        <translation>%1 di memoria sono troppo pochi per Talos; assegnane almeno %2</translation>
    </message>
    <message>
        <source>A system disk of %1 is too small for Talos; give %2 at least</source>
        <translation>Un disco di sistema di %1 è troppo piccolo per Talos; dai almeno %2</translation>
    </message>
    <message numerus="yes">
        <source>A control plane should have %n core(s) or more</source>
        <translation>
            <numerusform>Un control plane dovrebbe avere almeno %n core</numerusform>
            <numerusform>Un control plane dovrebbe avere almeno %n core</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no control plane machine; a cluster needs one at least</source>
        <translation>Non ci sono macchine control plane; un cluster ne richiede almeno una</translation>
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
        <source>All control planes are on %1; if it fails, so does the cluster</source>
        <translation>Tutti i control plane sono su %1; se si guasta, si ferma il cluster</translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n host(s). With the control planes on several of them etcd bears the loss of one.</source>
        <translation>
            <numerusform>Il castello ha %n host. Con i control plane su più host etcd sopporta la perdita di uno.</numerusform>
            <numerusform>Il castello ha %n host. Con i control plane su più host etcd sopporta la perdita di uno.</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” has no host; name one, for example [home/%2]</source>
        <translation>“%1” non ha un host; indicane uno, per esempio [home/%2]</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a data disk; write up to 34 letters, digits and dashes</source>
        <translation>“%1” non può essere il nome di un disco dati; scrivi fino a 34 lettere, cifre e trattini</translation>
    </message>
    <message>
        <source>A data disk of %1 is too small; give %2 at least</source>
        <translation>Un disco dati di %1 è troppo piccolo; dai almeno %2</translation>
    </message>
    <message>
        <source>“%1” gives no keys for disks</source>
        <translation>“%1” non fornisce chiavi per i dischi</translation>
    </message>
    <message>
        <source>Write %1, with which each machine makes the key of its own UUID, or the address of a key server like %2.</source>
        <translation>Scrivi %1, con cui ogni macchina ricava la chiave dal proprio UUID, o l&apos;indirizzo di un server di chiavi come %2.</translation>
    </message>
    <message>
        <source>Data disks stay readable under the contract v1.9; raise versions.contract, or encrypt nothing</source>
        <translation>Con il contratto v1.9 i dischi dati restano leggibili; alza versions.contract, oppure non cifrare nulla</translation>
    </message>
    <message numerus="yes">
        <source>There is no %1: “%2” has %n machine(s)</source>
        <translation>
            <numerusform>%1 non esiste: “%2” ha %n macchina</numerusform>
            <numerusform>%1 non esiste: “%2” ha %n macchine</numerusform>
        </translation>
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
        <source>Set %1 to %2</source>
        <translation>Imposta %1 a %2</translation>
    </message>
    <message>
        <source>Add host %2 and place %1 there</source>
        <translation>Aggiungi l&apos;host %2 e colloca lì %1</translation>
    </message>
    <message>
        <source>Place %1 on %2</source>
        <translation>Colloca %1 su %2</translation>
    </message>
    <message>
        <source>Spread %1 over all hosts</source>
        <translation>Distribuisci %1 su tutti gli host</translation>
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
        <source>“%1” is no known version; write it like %2</source>
        <translation>“%1” non è una versione conosciuta; scrivila come %2</translation>
    </message>
    <message>
        <source>There is no Talos contract %1; known are v1.%2 to v1.%3</source>
        <translation>Non esiste un contratto Talos %1; sono noti da v1.%2 a v1.%3</translation>
    </message>
    <message>
        <source>Talos %1 does not understand machine configs of the newer contract %2</source>
        <translation>Talos %1 non comprende le machine config del contratto più recente %2</translation>
    </message>
    <message>
        <source>Take a newer Talos, or the contract of this one.</source>
        <translation>Scegli un Talos più recente, o il contratto di questo.</translation>
    </message>
    <message>
        <source>Talos %1 is not known; known are v1.%2 to v1.%3</source>
        <translation>Talos %1 non è noto; le versioni note vanno da v1.%2 a v1.%3</translation>
    </message>
    <message>
        <source>Take one of these.</source>
        <translation>Scegline una di queste.</translation>
    </message>
    <message>
        <source>Talos %1 runs Kubernetes v1.%2 to v1.%3, not %4</source>
        <translation>Talos %1 esegue Kubernetes da v1.%2 a v1.%3, non %4</translation>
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
        <translation>Qui c&apos;è un ritorno a capo (CR) isolato; termina le righe con LF</translation>
    </message>
    <message>
        <source>“%1” is not a path; write keys with dots between them, for example groups.worker.count</source>
        <translation>“%1” non è un percorso; scrivi le chiavi separate da punti, per esempio groups.worker.count</translation>
    </message>
    <message>
        <source>There is no place “%1” in the document</source>
        <translation>Nel documento non esiste la posizione “%1”</translation>
    </message>
    <message>
        <source>No value can begin with this sign</source>
        <translation>Nessun valore può iniziare con questo segno</translation>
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
        <source>This alias stands inside the value it refers to; write the value out</source>
        <translation>Questo alias si trova dentro il valore a cui si riferisce; scrivi il valore per esteso</translation>
    </message>
    <message>
        <source>The key “%1” is not text for YAML; put it in quotes: &quot;%1&quot;</source>
        <translation>Per YAML la chiave “%1” non è un testo; mettila tra virgolette: &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Merging with “&lt;&lt;” is not supported; write the keys out</source>
        <translation>L&apos;unione con “&lt;&lt;” non è supportata; scrivi le chiavi per esteso</translation>
    </message>
    <message>
        <source>A list or a mapping cannot be a key; use a text</source>
        <translation>Una lista o una mappa non può essere una chiave; usa un testo</translation>
    </message>
    <message numerus="yes">
        <source>This is nested deeper than %n level(s); flatten it</source>
        <translation>
            <numerusform>L&apos;annidamento qui supera %n livello; appiattiscilo</numerusform>
            <numerusform>L&apos;annidamento qui supera %n livelli; appiattiscilo</numerusform>
        </translation>
    </message>
    <message>
        <source>The key “%1” stands here twice; remove one of them</source>
        <translation>La chiave “%1” qui compare due volte; eliminane una</translation>
    </message>
    <message>
        <source>The aliases unfold to too many values; write fewer</source>
        <translation>Gli alias si espandono in troppi valori; scrivine meno</translation>
    </message>
    <message>
        <source>This line is indented by a tab; YAML wants spaces</source>
        <translation>Questa riga è rientrata con una tabulazione; YAML richiede spazi</translation>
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
        <source>There is nothing in the text</source>
        <translation>Il testo è vuoto</translation>
    </message>
    <message>
        <source>There is a second document in the text; remove the line “---” and what follows it</source>
        <translation>Nel testo c&apos;è un secondo documento; elimina la riga “---” e quanto la segue</translation>
    </message>
    <message>
        <source>it is a container</source>
        <translation>è un container</translation>
    </message>
    <message>
        <source>it is a template; clone it and adopt the clone</source>
        <translation>è un template; clonalo e adotta il clone</translation>
    </message>
    <message>
        <source>it belongs to another castle (%1); destroy it there</source>
        <translation>appartiene a un altro castello (%1); distruggila da lì</translation>
    </message>
    <message>
        <source>it is locked (%1); wait until that has ended</source>
        <translation>è bloccata (%1); attendi che finisca</translation>
    </message>
    <message>
        <source>it runs; shut it down first</source>
        <translation>è in funzione; spegnila prima</translation>
    </message>
    <message>
        <source>it is %1 of this castle already</source>
        <translation>è già %1 di questo castello</translation>
    </message>
    <message>
        <source>%1 is VM %2 already; take that one away first</source>
        <translation>%1 è già la VM %2; togli prima quella</translation>
    </message>
    <message>
        <source>it is a copy of %1 with the same address inside; destroy it by hand</source>
        <translation>è una copia di %1 con lo stesso indirizzo al suo interno; distruggila a mano</translation>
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
        <source>there is no VM %1 in sight; %2</source>
        <translation>non si vede alcuna VM %1; %2</translation>
    </message>
    <message>
        <source>its disks must be as the castle says, and they are never touched here (%1: %2, wanted %3); add or grow them by hand</source>
        <translation>i suoi dischi devono essere come dice il castello, e qui non vengono mai toccati (%1: %2, richiesto %3); aggiungili o ingrandiscili a mano</translation>
    </message>
    <message>
        <source>none</source>
        <comment>a disk</comment>
        <translation>nessuno</translation>
    </message>
    <message>
        <source>the address %1 of %2 belongs to VM %3 (%4) on %5, which is not of this castle; change the address, or remove that VM</source>
        <translation>l&apos;indirizzo %1 di %2 appartiene alla VM %3 (%4) su %5, che non è di questo castello; cambia l&apos;indirizzo o rimuovi quella VM</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a finding and its remedy</comment>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>machines of this castle exist and its secrets %1 are not here; restore the file from Git: without it nobody can talk to them, and new secrets would make a second cluster</source>
        <translation>esistono macchine di questo castello e i suoi segreti %1 non sono qui; ripristina il file da Git: senza di esso nessuno può parlare con loro, e segreti nuovi creerebbero un secondo cluster</translation>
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
        <translation>non si può salvare etcd nella cartella %1; controlla a chi appartiene, i permessi, e se il disco è pieno o montato in sola lettura</translation>
    </message>
    <message>
        <source>the snapshot %1 cannot be read</source>
        <translation>lo snapshot %1 non si può leggere</translation>
    </message>
    <message>
        <source>%1 holds no whole snapshot of etcd; name another one</source>
        <translation>%1 non contiene uno snapshot completo di etcd; indicane un altro</translation>
    </message>
    <message>
        <source>there are no secrets at %1; the first deploy makes them</source>
        <translation>non ci sono segreti in %1; li crea il primo deploy</translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation>annullato</translation>
    </message>
    <message>
        <source>not a healthy voter of etcd</source>
        <translation>non è un membro votante di etcd in buona salute</translation>
    </message>
    <message>
        <source>%1 is being written by somebody else; wait until that is over</source>
        <translation>qualcun altro sta scrivendo %1; attendi che finisca</translation>
    </message>
    <message>
        <source>nothing can be written into the folder %1; check who owns it, its permissions and whether its disk is mounted read-only</source>
        <translation>non si può scrivere nulla nella cartella %1; controlla a chi appartiene, i permessi, e se il disco è montato in sola lettura</translation>
    </message>
    <message>
        <source>%1 could not be written whole, and nothing of it is left; make room on that disk</source>
        <translation>%1 non si è potuto scrivere per intero, e non ne è rimasto nulla; fai spazio su quel disco</translation>
    </message>
    <message>
        <source>%1 may still have the data of etcd, and are a majority: give them some minutes to find each other. If they never will, name the snapshot with --from that shall take their place; nothing was done</source>
        <translation>%1 possono avere ancora i dati di etcd e sono la maggioranza: dai loro qualche minuto per ritrovarsi. Se non ci riusciranno mai, indica con --from lo snapshot che deve prenderne il posto; non è stato fatto nulla</translation>
    </message>
    <message>
        <source>no control plane has data of etcd, and no snapshot lies in %1; name one with --from</source>
        <translation>nessun control plane ha dati di etcd, e in %1 non c’è alcuno snapshot; indicane uno con --from</translation>
    </message>
    <message>
        <source>%1 to come back without its data of etcd</source>
        <translation>in attesa che %1 ritorni senza i suoi dati di etcd</translation>
    </message>
    <message>
        <source>%1 did not come back after its data of etcd was wiped; look at its console, then run this again</source>
        <translation>%1 non è ritornata dopo la cancellazione dei suoi dati di etcd; guarda la sua console, poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>%1 to receive the snapshot</source>
        <translation>in attesa che %1 riceva lo snapshot</translation>
    </message>
    <message>
        <source>%1 did not accept the snapshot; run this again</source>
        <translation>%1 non ha accettato lo snapshot; esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>etcd to come up on %1</source>
        <translation>in attesa che etcd parta su %1</translation>
    </message>
    <message>
        <source>etcd did not come up on %1 with that snapshot. “talosctl logs etcd” says why; run this again, perhaps with another one after --from</source>
        <translation>etcd non è partito su %1 con quello snapshot. “talosctl logs etcd” dice perché; esegui di nuovo questo comando, eventualmente con un altro snapshot dopo --from</translation>
    </message>
    <message>
        <source>the data of etcd to come from %1</source>
        <translation>in attesa dei dati di etcd da %1</translation>
    </message>
    <message>
        <source>what %1 has is kept in %2</source>
        <translation>ciò che %1 contiene è salvato in %2</translation>
    </message>
    <message>
        <source>the castle&apos;s secrets %1 are not here; restore the file from Git: without it nobody can talk to its machines</source>
        <translation>i segreti del castello %1 non sono qui; ripristina il file da Git: senza di esso nessuno può parlare con le sue macchine</translation>
    </message>
    <message>
        <source>%1 was given the snapshot by an earlier run and does not answer. Wait until it does, or start it; if it never will, destroy its VM. Then run this again</source>
        <translation>%1 ha ricevuto lo snapshot da un’esecuzione precedente e non risponde. Attendi che risponda, o avviala; se non risponderà mai, distruggi la sua VM. Poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; check its permissions and the free space</source>
        <translation>impossibile creare la cartella %1; controllane i permessi e lo spazio libero</translation>
    </message>
    <message>
        <source>%1 cannot be written; check its permissions and the free space</source>
        <translation>%1 non si può scrivere; controllane i permessi e lo spazio libero</translation>
    </message>
    <message>
        <source>%1 is not YAML: a mistake of Castello</source>
        <translation>%1 non è YAML: un errore di Castello</translation>
    </message>
    <message>
        <source>%1 has no secrets yet: the first deploy makes them</source>
        <translation>%1 non ha ancora segreti: li crea il primo deploy</translation>
    </message>
    <message>
        <source>%1 has no cluster yet: the first deploy makes it</source>
        <translation>%1 non ha ancora un cluster: lo crea il primo deploy</translation>
    </message>
    <message>
        <source>the castle&apos;s files cannot be kept in Git: %1</source>
        <translation>i file del castello non si possono conservare in Git: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n commit(s) of yours</source>
        <translation>
            <numerusform>%n tuo commit</numerusform>
            <numerusform>%n tuoi commit</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 gets: %2</source>
        <translation>%1 riceve: %2</translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets. “castello identity new” makes an age identity and prints its recipient; put that into secrets.operators</source>
        <translation>il castello non indica nessun operatore che possa leggerne i segreti. “castello identity new” crea un&apos;identità age e ne stampa il destinatario; inseriscilo in secrets.operators</translation>
    </message>
    <message>
        <source>there is no operator&apos;s age identity in %1. “castello identity new” makes one, “castello secret set %2” stores one that you have</source>
        <translation>%1 non contiene l&apos;identità age dell&apos;operatore. “castello identity new” ne crea una, “castello secret set %2” ne salva una già esistente</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt gives %1 no more certificates for now: it had too many of late. For tries set components.certManager.issuer to staging; else it is asked again after the time that it names</source>
        <translation>Let&apos;s Encrypt per ora non dà altri certificati a %1: ne ha avuti troppi di recente. Per le prove imposta components.certManager.issuer su staging; altrimenti viene richiesto di nuovo dopo l&apos;ora che indica</translation>
    </message>
    <message>
        <source>the certificate of %1</source>
        <translation>il certificato di %1</translation>
    </message>
    <message>
        <source>%1 has no certificate yet, and gets it when the entry in your DNS is seen, which can take some minutes</source>
        <translation>%1 non ha ancora un certificato, e lo riceve quando la voce nel tuo DNS è visibile, il che può richiedere qualche minuto</translation>
    </message>
    <message>
        <source>%1 has no certificate yet, and gets it when the name leads to the ingress, on port 80 as well</source>
        <translation>%1 non ha ancora un certificato, e lo riceve quando il nome porta all&apos;ingress, anche sulla porta 80</translation>
    </message>
    <message>
        <source>%1 has no certificate yet: %2</source>
        <translation>%1 non ha ancora un certificato: %2</translation>
    </message>
    <message>
        <source>nothing</source>
        <comment>a value that is not there</comment>
        <translation>nulla</translation>
    </message>
    <message>
        <source>something else</source>
        <translation>qualcos&apos;altro</translation>
    </message>
    <message>
        <source>%1 is not as in Git</source>
        <translation>%1 non è come in Git</translation>
    </message>
    <message>
        <source>%1 is %2, in Git %3</source>
        <translation>%1 è %2, in Git %3</translation>
    </message>
    <message>
        <source>%1 is not there</source>
        <translation>%1 non c&apos;è</translation>
    </message>
    <message>
        <source>%1 is refused: %2</source>
        <translation>%1 viene rifiutato: %2</translation>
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
        <source>it does not read the workloads repository</source>
        <translation>non legge il repository dei workload</translation>
    </message>
    <message>
        <source>it uses %1</source>
        <translation>usa %1</translation>
    </message>
    <message>
        <source>not compared: %1</source>
        <translation>non confrontato: %1</translation>
    </message>
    <message>
        <source>Flux manages nothing on this cluster; deploy the castle first</source>
        <translation>Flux non gestisce nulla su questo cluster; fai prima il deploy del castello</translation>
    </message>
    <message>
        <source>Flux has no part “%1”; there are: %2</source>
        <translation>Flux non ha una parte “%1”; ci sono: %2</translation>
    </message>
    <message>
        <source>this computer does not know the server of %1, and Flux must be told whom to trust; connect to it once with ssh, compare the fingerprint, and try again</source>
        <translation>questo computer non conosce il server di %1, e Flux deve sapere di chi fidarsi; collegati una volta con ssh, confronta l’impronta e riprova</translation>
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
        <source>%1 has been changing this castle since %2</source>
        <comment>person and computer, time</comment>
        <translation>%1 sta modificando questo castello dal %2</translation>
    </message>
    <message>
        <source>%1; wait until that run is over. If that computer is gone, its lock holds until %2</source>
        <translation>%1; attendi la fine di quell&apos;esecuzione. Se quel computer non c&apos;è più, il suo lock vale fino al %2</translation>
    </message>
    <message>
        <source>%1 runs, but its host %2 is cut off from the others; see that the host reaches the others again</source>
        <translation>%1 è in funzione, ma il suo host %2 è tagliato fuori dagli altri; fai in modo che l’host li raggiunga di nuovo</translation>
    </message>
    <message>
        <source>all services of the machine to run</source>
        <translation>in attesa che tutti i servizi della macchina funzionino</translation>
    </message>
    <message>
        <source>the iSCSI service to run</source>
        <translation>in attesa che il servizio iSCSI sia in esecuzione</translation>
    </message>
    <message>
        <source>the volume %1 to be ready</source>
        <translation>in attesa che il volume %1 sia pronto</translation>
    </message>
    <message>
        <source>the control planes together</source>
        <translation>i control plane insieme</translation>
    </message>
    <message>
        <source>the load balancers</source>
        <translation>i load balancer</translation>
    </message>
    <message>
        <source>something answers at %1, port %2, the address meant for %3</source>
        <translation>qualcosa risponde a %1, porta %2, l’indirizzo destinato a %3</translation>
    </message>
    <message>
        <source>something refuses connections at %1, the address meant for %2</source>
        <translation>qualcosa rifiuta connessioni a %1, l’indirizzo destinato a %2</translation>
    </message>
    <message>
        <source>take it away from there, or choose other addresses</source>
        <translation>toglilo da lì, o scegli altri indirizzi</translation>
    </message>
    <message>
        <source>if that is not a firewall, take the address away from there, or choose other addresses</source>
        <translation>se non è un firewall, libera l’indirizzo, o scegli altri indirizzi</translation>
    </message>
    <message>
        <source>the Image Factory could not be asked for Talos %1: %2</source>
        <translation>non è stato possibile chiedere Talos %1 alla Image Factory: %2</translation>
    </message>
    <message>
        <source>the Image Factory does not build Talos %1</source>
        <translation>la Image Factory non costruisce Talos %1</translation>
    </message>
    <message>
        <source>choose a version that it has, up to %1</source>
        <translation>scegli una versione che ha, fino a %1</translation>
    </message>
    <message>
        <source>try again later</source>
        <translation>riprova più tardi</translation>
    </message>
    <message>
        <source>%1 in the same folder has its secrets in the same file, %2</source>
        <translation>%1, nella stessa cartella, tiene i suoi segreti nello stesso file, %2</translation>
    </message>
    <message>
        <source>give each castle a folder of its own, or another secrets.bundle</source>
        <translation>dai a ogni castello una cartella propria, o un altro secrets.bundle</translation>
    </message>
    <message>
        <source>there is no age identity in %1 that could open the castle&apos;s secrets</source>
        <translation>non c&apos;è (%1) un&apos;identità age che possa aprire i segreti del castello</translation>
    </message>
    <message>
        <source>connecting to the provider in the window makes one, and so does “castello identity new”; one that you have is kept by “castello secret set %1”</source>
        <translation>la crea il collegamento al provider nella finestra, o “castello identity new”; una che esiste già si conserva con “castello secret set %1”</translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets</source>
        <translation>il castello non nomina alcun operatore che possa leggerne i segreti</translation>
    </message>
    <message>
        <source>none of the castle&apos;s operators is you: its secrets could not be opened here again</source>
        <translation>nessuno degli operatori del castello sei tu: qui i suoi segreti non si potrebbero più aprire</translation>
    </message>
    <message>
        <source>add your recipient to secrets.operators: %1</source>
        <translation>aggiungi il tuo destinatario a secrets.operators: %1</translation>
    </message>
    <message>
        <source>Make me an operator</source>
        <translation>Rendimi operatore</translation>
    </message>
    <message>
        <source>etcd to come from %1</source>
        <translation>in attesa di etcd da %1</translation>
    </message>
    <message>
        <source>etcd is kept in %1, %2</source>
        <comment>file, size</comment>
        <translation>etcd è salvato in %1, %2</translation>
    </message>
    <message>
        <source>etcd had been bootstrapped</source>
        <translation>il bootstrap di etcd era già stato eseguito</translation>
    </message>
    <message>
        <source>a majority of etcd&apos;s members; %1 has its data</source>
        <translation>in attesa di una maggioranza dei membri di etcd; %1 ne ha i dati</translation>
    </message>
    <message>
        <source>%1 to say whether it has etcd data</source>
        <translation>in attesa che %1 dica se ha dati di etcd</translation>
    </message>
    <message>
        <source>time to be synced and the container runtime to be healthy</source>
        <translation>in attesa che l&apos;ora sia sincronizzata e il container runtime sia integro</translation>
    </message>
    <message>
        <source>etcd begins on %1</source>
        <translation>etcd parte su %1</translation>
    </message>
    <message>
        <source>etcd to have %1 as a voting member</source>
        <translation>in attesa che %1 sia membro votante di etcd</translation>
    </message>
    <message>
        <source>is one of %1 etcd members</source>
        <translation>è membro di etcd (membri: %1)</translation>
    </message>
    <message>
        <source>%1 has data of an etcd that the others are no members of: it was away while that was recovered. Take it out of the castle (absent: true) and deploy, then put it back and deploy again: it is made anew</source>
        <translation>%1 ha dati di un etcd di cui gli altri non sono membri: era assente mentre veniva recuperato. Toglila dal castello (absent: true) ed esegui il deploy, poi rimettila e ripeti il deploy: viene ricreata</translation>
    </message>
    <message>
        <source>etcd to be healthy on %1</source>
        <translation>in attesa che etcd sia sano su %1</translation>
    </message>
    <message>
        <source>%1 to leave etcd</source>
        <translation>in attesa che %1 lasci etcd</translation>
    </message>
    <message>
        <source>has left etcd; %1 members remain</source>
        <translation>ha lasciato etcd; membri rimasti: %1</translation>
    </message>
    <message>
        <source>no other control plane answers; nothing was removed</source>
        <translation>nessun altro control plane risponde; non è stato rimosso nulla</translation>
    </message>
    <message>
        <source>the workloads repository is not open to everybody, and by https:// the cluster has no key to it; write gitops.workloads.remote with ssh://, and deploy again</source>
        <translation>il repository dei workload non è aperto a tutti, e con https:// il cluster non ne ha la chiave; scrivi gitops.workloads.remote con ssh:// e rifai il deploy</translation>
    </message>
    <message>
        <source>Flux to read the repository</source>
        <translation>in attesa che Flux legga il repository</translation>
    </message>
    <message>
        <source>Flux to read the repository: %1</source>
        <translation>in attesa che Flux legga il repository: %1</translation>
    </message>
    <message>
        <source>this deploy key to be registered at the repository&apos;s server, to read and to write: %1</source>
        <translation>in attesa che questa deploy key sia registrata sul server del repository, in lettura e scrittura: %1</translation>
    </message>
    <message>
        <source>this deploy key to be registered at the repository&apos;s server, to read only: %1</source>
        <translation>in attesa che questa deploy key sia registrata sul server del repository, in sola lettura: %1</translation>
    </message>
    <message>
        <source>Flux cannot open an encrypted file of the workloads repository: it was encrypted for other keys than the cluster&apos;s. Encrypt it for secrets.cluster as well, push it, and deploy again</source>
        <translation>Flux non riesce ad aprire un file cifrato del repository dei workload: è stato cifrato per chiavi diverse da quella del cluster. Cifralo anche per secrets.cluster, fai push e ripeti il deploy</translation>
    </message>
    <message>
        <source>Flux cannot read a file of the workloads repository; correct it, push it, and deploy again</source>
        <translation>Flux non riesce a leggere un file del repository dei workload; correggilo, fai push e ripeti il deploy</translation>
    </message>
    <message>
        <source>Flux to begin with it</source>
        <translation>in attesa che Flux inizi a occuparsene</translation>
    </message>
    <message>
        <source>%1 to be read</source>
        <translation>in attesa della lettura di %1</translation>
    </message>
    <message>
        <source>%1 has everything</source>
        <translation>%1 ha già tutto</translation>
    </message>
    <message>
        <source>%1 to take the changes</source>
        <translation>in attesa che %1 accetti le modifiche</translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) changed in %1</source>
        <translation>
            <numerusform>%n file modificato in %1</numerusform>
            <numerusform>%n file modificati in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Flux&apos;s own objects</source>
        <translation>gli oggetti di Flux</translation>
    </message>
    <message>
        <source>the API to take %1</source>
        <translation>in attesa che l’API accetti %1</translation>
    </message>
    <message>
        <source>%1 to run</source>
        <translation>in attesa che %1 sia in funzione</translation>
    </message>
    <message>
        <source>%1 runs</source>
        <translation>%1 è in funzione</translation>
    </message>
    <message>
        <source>reads %1</source>
        <translation>legge %1</translation>
    </message>
    <message numerus="yes">
        <source>reads %1; has %n certificate(s) of the last cluster</source>
        <translation>
            <numerusform>legge %1; ha %n certificato dell&apos;ultimo cluster</numerusform>
            <numerusform>legge %1; ha %n certificati dell&apos;ultimo cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>is ready</source>
        <translation>è pronto</translation>
    </message>
    <message>
        <source>the Kubernetes API to answer</source>
        <translation>in attesa che l’API di Kubernetes risponda</translation>
    </message>
    <message>
        <source>a control plane to hand out the kubeconfig</source>
        <translation>in attesa che un control plane consegni il kubeconfig</translation>
    </message>
    <message>
        <source>kept encrypted in %1</source>
        <translation>conservato cifrato in %1</translation>
    </message>
    <message>
        <source>the Kubernetes API to be ready at %1</source>
        <translation>in attesa che l&apos;API Kubernetes sia pronta su %1</translation>
    </message>
    <message>
        <source>answers at %1</source>
        <translation>risponde su %1</translation>
    </message>
    <message>
        <source>the Kubernetes node to be Ready</source>
        <translation>in attesa che il nodo Kubernetes sia Ready</translation>
    </message>
    <message>
        <source>the machine to report its state</source>
        <translation>in attesa che la macchina comunichi il suo stato</translation>
    </message>
    <message>
        <source>is Ready</source>
        <translation>è Ready</translation>
    </message>
    <message>
        <source>is no Kubernetes node any more</source>
        <translation>non è più un nodo Kubernetes</translation>
    </message>
    <message>
        <source>pods to be evicted (%1 left)</source>
        <translation>in attesa dell&apos;eviction dei pod (rimasti: %1)</translation>
    </message>
    <message>
        <source>%1 to be allowed to leave: %2</source>
        <translation>in attesa che %1 possa uscire: %2</translation>
    </message>
    <message>
        <source>is empty</source>
        <translation>è vuoto</translation>
    </message>
    <message>
        <source>stays cordoned, as somebody left it</source>
        <translation>resta in cordon, come qualcuno l’ha lasciata</translation>
    </message>
    <message>
        <source>takes pods</source>
        <translation>accetta pod</translation>
    </message>
    <message>
        <source>takes pods again</source>
        <translation>accetta di nuovo pod</translation>
    </message>
    <message>
        <source>the Kubernetes node to be deleted</source>
        <translation>in attesa che il nodo Kubernetes sia eliminato</translation>
    </message>
    <message>
        <source>Flux to let go of %1</source>
        <translation>in attesa che Flux smetta di gestire %1</translation>
    </message>
    <message>
        <source>the workloads repository still asks for Longhorn, in lines that somebody changed: take %1 out there, and deploy again. Nothing was removed</source>
        <translation>il repository dei workload chiede ancora Longhorn, in righe che qualcuno ha modificato: togli lì %1 e ripeti il deploy. Non è stato rimosso nulla</translation>
    </message>
    <message>
        <source>Longhorn to be uninstalled: %1</source>
        <translation>in attesa che Longhorn sia disinstallato: %1</translation>
    </message>
    <message>
        <source>Longhorn to be uninstalled</source>
        <translation>in attesa che Longhorn sia disinstallato</translation>
    </message>
    <message>
        <source>is uninstalled</source>
        <translation>è disinstallato</translation>
    </message>
    <message>
        <source>another machine answers at %1: its SMBIOS UUID is %2, not %3. Free the address, then deploy again</source>
        <translation>a %1 risponde un&apos;altra macchina: il suo UUID SMBIOS è %2, non %3. Libera l&apos;indirizzo, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 has no network card with the planned address %2; destroy and deploy it again</source>
        <translation>%1 non ha una scheda di rete con l&apos;indirizzo pianificato %2; distruggi la macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 has no disk of %2 as planned; destroy and deploy it again</source>
        <translation>%1 non ha un disco da %2 come pianificato; distruggi la macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>the secrets for %1 are not there; deploy again</source>
        <translation>i segreti per %1 non ci sono; ripeti il deploy</translation>
    </message>
    <message>
        <source>VM %1 is not %2 any more, or not surely ours: nothing was done to it. Look at it and plan again</source>
        <translation>la VM %1 non è più %2, o non è certo che sia nostra: non le è stato fatto nulla. Controllala e rifai il piano</translation>
    </message>
    <message>
        <source>the operator&apos;s identity from the key store</source>
        <translation>in attesa dell&apos;identità dell&apos;operatore dall&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>the secrets are there</source>
        <translation>i segreti ci sono</translation>
    </message>
    <message>
        <source>made and encrypted: %1</source>
        <translation>creati e cifrati: %1</translation>
    </message>
    <message>
        <source>%1 to take the castle&apos;s files</source>
        <translation>in attesa che %1 riceva i file del castello</translation>
    </message>
    <message>
        <source>%1; kept at %2</source>
        <translation>%1; conservati su %2</translation>
    </message>
    <message>
        <source>%1; not kept in Git: %2</source>
        <translation>%1; non conservati in Git: %2</translation>
    </message>
    <message>
        <source>the cluster to tell its certificates</source>
        <translation>in attesa dei certificati del cluster</translation>
    </message>
    <message>
        <source>the certificates of this cluster may not be kept, and the next one has to ask for new ones: %1</source>
        <translation>i certificati di questo cluster potrebbero non essere conservati, e il prossimo dovrà chiederne di nuovi: %1</translation>
    </message>
    <message>
        <source>goes on without</source>
        <translation>prosegue senza</translation>
    </message>
    <message>
        <source>there are none</source>
        <translation>non ce ne sono</translation>
    </message>
    <message numerus="yes">
        <source>%n kept</source>
        <translation>
            <numerusform>%n conservato</numerusform>
            <numerusform>%n conservati</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not in the castle any more; plan again</source>
        <translation>%1 non è più nel castello; rifai il piano</translation>
    </message>
    <message>
        <source>another machine answers in place of %1; nothing was sent to it</source>
        <translation>al posto di %1 risponde un’altra macchina; non le è stato inviato nulla</translation>
    </message>
    <message>
        <source>the address of %1 is not known; plan again</source>
        <translation>l&apos;indirizzo di %1 non è noto; rifai il piano</translation>
    </message>
    <message>
        <source>the Talos API to answer at %1</source>
        <translation>in attesa che l&apos;API Talos risponda su %1</translation>
    </message>
    <message>
        <source>has its config already</source>
        <translation>ha già la sua configurazione</translation>
    </message>
    <message>
        <source>waits for its config at %1</source>
        <translation>attende la configurazione su %1</translation>
    </message>
    <message>
        <source>takes the config that an earlier run sent</source>
        <translation>prende la configurazione inviata da un&apos;esecuzione precedente</translation>
    </message>
    <message>
        <source>%1 does not wait for its config any more; deploy again</source>
        <translation>%1 non attende più la sua configurazione; ripeti il deploy</translation>
    </message>
    <message>
        <source>the machine to check the config</source>
        <translation>in attesa che la macchina controlli la configurazione</translation>
    </message>
    <message>
        <source>the machine to take the config</source>
        <translation>in attesa che la macchina accetti la configurazione</translation>
    </message>
    <message>
        <source>took its config</source>
        <translation>ha accettato la configurazione</translation>
    </message>
    <message>
        <source>the Talos API to answer with the cluster&apos;s certificate</source>
        <translation>in attesa che l&apos;API Talos risponda con il certificato del cluster</translation>
    </message>
    <message>
        <source>runs Talos %1</source>
        <translation>esegue Talos %1</translation>
    </message>
    <message>
        <source>the Talos API to answer with the cluster&apos;s certificate; it says: %1</source>
        <translation>in attesa che l&apos;API Talos risponda con il certificato del cluster; dice: %1</translation>
    </message>
    <message>
        <source>takes its new config when it starts again</source>
        <translation>prenderà la nuova configurazione al prossimo avvio</translation>
    </message>
    <message>
        <source>has its new config</source>
        <translation>ha la nuova configurazione</translation>
    </message>
    <message>
        <source>the machines are gone, but what is listed above is still there.</source>
        <translation>le macchine non ci sono più, ma ciò che è elencato sopra c&apos;è ancora.</translation>
    </message>
    <message>
        <source>the run finished, but the cluster does not match the castle; see the plan above and deploy again</source>
        <translation>l&apos;esecuzione è terminata, ma il cluster non corrisponde al castello; vedi il piano qui sopra e ripeti il deploy</translation>
    </message>
    <message>
        <source>the run ended well, yet something of the castle is there again; see the plan above and destroy again</source>
        <translation>l&apos;esecuzione è terminata bene, ma qualcosa del castello è di nuovo presente; vedi il piano qui sopra e ripeti la distruzione</translation>
    </message>
    <message>
        <source>the copy of the repository in %1 cannot be used; delete that folder, and see that there is room on the disk</source>
        <translation>la copia del repository in %1 non è utilizzabile; elimina quella cartella e controlla che ci sia spazio sul disco</translation>
    </message>
    <message>
        <source>%1 does not let us in; load a key that may into the ssh-agent (ssh-add), or register yours there</source>
        <translation>%1 nega l&apos;accesso; carica nell’ssh-agent una chiave autorizzata (ssh-add), o registra lì la tua</translation>
    </message>
    <message>
        <source>%1 does not let us in; keep a token that may with “castello secret set NAME”, and name it in the castle as the repository&apos;s credentials</source>
        <translation>%1 nega l&apos;accesso; conserva un token autorizzato con “castello secret set NOME” e indicalo nel castello come credentials del repository</translation>
    </message>
    <message>
        <source>this computer does not know the server of %1; connect to it once with ssh, compare the fingerprint, and try again</source>
        <translation>questo computer non conosce il server di %1; collegati una volta con ssh, confronta l’impronta e riprova</translation>
    </message>
    <message>
        <source>this computer does not trust the certificate of %1; if it is your server&apos;s own, add its authority to those of the system</source>
        <translation>questo computer non si fida del certificato di %1; se è quello del tuo server, aggiungi la sua autorità a quelle del sistema</translation>
    </message>
    <message>
        <source>somebody changed %1 meanwhile; try again</source>
        <translation>qualcuno ha modificato %1 nel frattempo; riprova</translation>
    </message>
    <message>
        <source>there is no repository %1, or we may not see it; make an empty one there, or correct gitops in the castle</source>
        <translation>non c’è nessun repository %1, o non possiamo vederlo; creane uno vuoto, o correggi gitops nel castello</translation>
    </message>
    <message>
        <source>%1 does not take the change; see what protects the branch %2 there</source>
        <translation>%1 non accetta la modifica; controlla che cosa protegge lì il branch %2</translation>
    </message>
    <message>
        <source>%1 cannot be reached; check the address and this computer&apos;s network</source>
        <translation>%1 non è raggiungibile; controlla l’indirizzo e la rete di questo computer</translation>
    </message>
    <message>
        <source>the repository in %1 cannot be used; see what “git status” says there</source>
        <translation>il repository in %1 non si può usare; vedi che cosa vi dice “git status”</translation>
    </message>
    <message>
        <source>the castle lies in the repository %1, which is no clone of %2; correct gitops.infrastructure.remote, or move the castle&apos;s files</source>
        <translation>il castello si trova nel repository %1, che non è un clone di %2; correggi gitops.infrastructure.remote, oppure sposta i file del castello</translation>
    </message>
    <message>
        <source>%1 is not on the branch “%2”, where the castle&apos;s files are to be kept; check that branch out, or correct gitops.infrastructure.branch</source>
        <translation>%1 non è sul branch “%2”, dove vanno conservati i file del castello; passa a quel branch, oppure correggi gitops.infrastructure.branch</translation>
    </message>
    <message>
        <source>Git is told to ignore %1, without which nobody else can reach the castle; take it out of .gitignore, or gitops.infrastructure out of the castle</source>
        <translation>a Git è stato detto di ignorare %1, senza il quale nessun altro può raggiungere il castello; toglilo da .gitignore, oppure togli gitops.infrastructure dal castello</translation>
    </message>
    <message>
        <source>Git is told to change %1 on its way (.gitattributes, filter=%2), which Castello cannot do; take gitops.infrastructure out of the castle, and commit its files yourself</source>
        <translation>Git è configurato per applicare un filtro a %1 (.gitattributes, filter=%2), cosa che Castello non sa fare; togli gitops.infrastructure dal castello e fai tu il commit dei suoi file</translation>
    </message>
    <message>
        <source>%1 has commits that %2 lacks; pull them there (git pull), and try again</source>
        <translation>%1 ha commit che mancano a %2; scaricali lì (git pull) e riprova</translation>
    </message>
    <message>
        <source>%1 has files already, and %2 is no clone of it; clone it, and move the castle&apos;s files into the clone</source>
        <translation>%1 contiene già dei file, e %2 non ne è un clone; clonalo e sposta i file del castello nel clone</translation>
    </message>
    <message>
        <source>A line break or control character stands in a request or its credentials; enter them again without it.</source>
        <translation>La richiesta o le sue credenziali contengono un&apos;interruzione di riga o un carattere di controllo; inseriscile di nuovo senza.</translation>
    </message>
    <message>
        <source>“%1” is no address that can be used; write it as https://HOST or https://HOST:PORT.</source>
        <translation>“%1” non è un indirizzo utilizzabile; scrivilo come https://HOST o https://HOST:PORT.</translation>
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
    <message numerus="yes">
        <source>%1 could not be reached within %n second(s); check the address and that the server runs.</source>
        <translation>
            <numerusform>%1 non è raggiungibile entro %n secondo; controlla l&apos;indirizzo e che il server sia attivo.</numerusform>
            <numerusform>%1 non è raggiungibile entro %n secondi; controlla l&apos;indirizzo e che il server sia attivo.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, port %2, could not be reached; check the address and that the server runs.</source>
        <translation>%1, porta %2, non è raggiungibile; controlla l&apos;indirizzo e che il server sia acceso.</translation>
    </message>
    <message>
        <source>%1 took the request, but its answer was lost; whether it was done has to be looked up.</source>
        <translation>%1 ha accettato la richiesta, ma la risposta è andata persa; occorre verificare se è stata eseguita.</translation>
    </message>
    <message numerus="yes">
        <source>no answer within %n second(s)</source>
        <translation>
            <numerusform>nessuna risposta entro %n secondo</numerusform>
            <numerusform>nessuna risposta entro %n secondi</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 did not answer within %n second(s).</source>
        <translation>
            <numerusform>%1 non ha risposto entro %n secondo.</numerusform>
            <numerusform>%1 non ha risposto entro %n secondi.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 broke the connection off before it had answered.</source>
        <translation>%1 ha interrotto la connessione prima di rispondere.</translation>
    </message>
    <message>
        <source>%1 did not take the whole of %2; it may lack room, or we the right to put a file there.</source>
        <translation>%1 non ha accettato %2 per intero; forse manca spazio, o il permesso di mettervi un file.</translation>
    </message>
    <message>
        <source>The look at %1 was cancelled.</source>
        <translation>Il controllo di %1 è stato annullato.</translation>
    </message>
    <message>
        <source>%1, port %2, did not answer in time; check the address, and that no firewall stands between.</source>
        <translation>%1, porta %2, non ha risposto in tempo; controlla l&apos;indirizzo e che non ci sia un firewall in mezzo.</translation>
    </message>
    <message>
        <source>%1, port %2, does not speak HTTPS; the usual port is %3.</source>
        <translation>%1, porta %2, non parla HTTPS; di solito la porta è %3.</translation>
    </message>
    <message>
        <source>%1 refused the connection after it had shown its certificate; the client certificate is probably not one of this cluster.</source>
        <translation>%1 ha rifiutato la connessione dopo aver mostrato il suo certificato; probabilmente il certificato client non è di questo cluster.</translation>
    </message>
    <message>
        <source>%1 could not be reached; check the address and that the server runs.</source>
        <translation>%1 non è raggiungibile; controlla l&apos;indirizzo e che il server sia attivo.</translation>
    </message>
    <message>
        <source>%1 belongs to this cluster, but its certificate (fingerprint %2) was made out for another name or address. The cluster renews it soon after taking a new config; if it stays, check that the address is the right one.</source>
        <translation>%1 appartiene a questo cluster, ma il suo certificato (impronta %2) è intestato a un altro nome o indirizzo. Il cluster lo rinnova poco dopo aver preso una nuova configurazione; se resta così, controlla che l’indirizzo sia quello giusto.</translation>
    </message>
    <message>
        <source>The certificate of %1 is trusted, but made out for another name; use a name that it carries, or set its fingerprint to %2.</source>
        <translation>Il certificato di %1 è attendibile, ma emesso per un altro nome; usa un nome che vi compare, o impostane l&apos;impronta a %2.</translation>
    </message>
    <message>
        <source>%1 shows another certificate than the pinned one. If it was renewed and you trust it, set the fingerprint to %2.</source>
        <translation>%1 mostra un certificato diverso da quello fissato. Se è stato rinnovato ed è attendibile, imposta l&apos;impronta a %2.</translation>
    </message>
    <message>
        <source>%1 shows a certificate that the pinned authority did not sign, or that is not valid now (fingerprint %2); check that the address belongs to this server. If its authority was made anew and you trust it, pin that one.</source>
        <translation>%1 mostra un certificato che l&apos;autorità fissata non ha firmato, o che ora non è valido (impronta %2); controlla che l&apos;indirizzo sia di questo server. Se la sua autorità è stata ricreata ed è attendibile, fissa quella.</translation>
    </message>
    <message>
        <source>%1 shows a certificate that the cluster&apos;s own authority did not sign (fingerprint %2); check that the address belongs to this cluster and that the secrets bundle is its own.</source>
        <translation>%1 mostra un certificato che l&apos;autorità del cluster non ha firmato (impronta %2); controlla che l&apos;indirizzo appartenga a questo cluster e che il bundle dei segreti sia il suo.</translation>
    </message>
    <message>
        <source>%1 shows a certificate that this computer does not trust. If it is your server, set its fingerprint to %2 after comparing it with the one that the server itself shows.</source>
        <translation>%1 mostra un certificato che questo computer non considera attendibile. Se il server è il tuo, impostane l&apos;impronta a %2 dopo averla confrontata con quella mostrata dal server stesso.</translation>
    </message>
    <message>
        <source>“%1” is no SHA-256 fingerprint; write it as 32 pairs of hex digits: AA:BB:…</source>
        <translation>“%1” non è un&apos;impronta SHA-256; scrivila come 32 coppie di cifre esadecimali: AA:BB:…</translation>
    </message>
    <message>
        <source>The image factory %1 does not say which versions it has; try again later.</source>
        <translation>La Image Factory %1 non dice quali versioni ha; riprova più tardi.</translation>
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
        <source>The image factory %1 makes another image of the schematic than was planned; use a factory without a login.</source>
        <translation>L&apos;Image Factory %1 ricava dallo schematic un&apos;immagine diversa da quella pianificata; usa una factory senza login.</translation>
    </message>
    <message>
        <source>The image factory %1 knows no such image; check the Talos version.</source>
        <translation>L&apos;Image Factory %1 non conosce questa immagine; controlla la versione di Talos.</translation>
    </message>
    <message>
        <source>The image factory %1 cannot make the image now; try again later.</source>
        <translation>L&apos;Image Factory %1 non può creare l&apos;immagine adesso; riprova più tardi.</translation>
    </message>
    <message>
        <source>The image factory %1 does not hand out the image; try again later.</source>
        <translation>L&apos;Image Factory %1 non fornisce l&apos;immagine; riprova più tardi.</translation>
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
    <message numerus="yes">
        <source>%n pod(s) still run on %1; see what holds them, then try again.</source>
        <translation>
            <numerusform>%n pod è ancora in esecuzione su %1; verifica che cosa lo trattiene, poi riprova.</numerusform>
            <numerusform>%n pod sono ancora in esecuzione su %1; verifica che cosa li trattiene, poi riprova.</numerusform>
        </translation>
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
        <source>The Kubernetes API at %1 cannot do this now; wait and try again.</source>
        <translation>L&apos;API Kubernetes su %1 non può farlo adesso; attendi e riprova.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not accept this request.</source>
        <translation>L&apos;API Kubernetes su %1 non accetta questa richiesta.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready to answer; wait and try again.</source>
        <translation>L&apos;API Kubernetes su %1 non è pronta a rispondere; attendi e riprova.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 did not say whether it was done; look before repeating it.</source>
        <translation>L&apos;API Kubernetes su %1 non ha detto se l&apos;operazione è stata eseguita; verifica prima di ripeterla.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 failed; its own words follow.</source>
        <translation>L&apos;API Kubernetes su %1 ha fallito; segue il suo messaggio.</translation>
    </message>
    <message>
        <source>The Kubernetes API gave an answer that is no JSON; check that the endpoint is a Kubernetes API.</source>
        <translation>L&apos;API Kubernetes ha dato una risposta che non è JSON; controlla che l&apos;endpoint sia un&apos;API Kubernetes.</translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 knows no objects of the kind %2.</source>
        <translation>L’API Kubernetes su %1 non conosce oggetti di tipo %2.</translation>
    </message>
    <message>
        <source>%1 has no id, so its machines could not be told from other castles&apos;. “castello new FILE --from THIS” writes a copy with an id; or rehearse this one with --provider lab</source>
        <translation>%1 non ha un id, quindi le sue macchine non si distinguerebbero da quelle di altri castelli. “castello new FILE --from THIS” ne scrive una copia con un id; oppure prova questo con --provider lab</translation>
    </message>
    <message>
        <source>%1 is an example; write the address of your repository into the castle</source>
        <translation>%1 è un esempio; scrivi nel castello l&apos;indirizzo del tuo repository</translation>
    </message>
    <message>
        <source>%1 has no entry “%2”; %3</source>
        <translation>%1 non ha una voce “%2”; %3</translation>
    </message>
    <message>
        <source>“%1” in %2 is kept for %3, so it was not sent to %4, which the castle names. If that is your server, too, run: castello secret allow %5 https://%4</source>
        <translation>“%1” in %2 è conservato per %3, quindi non è stato inviato a %4, indicato dal castello. Se anche quello è un tuo server, esegui: castello secret allow %5 https://%4</translation>
    </message>
    <message>
        <source>“%1” was never used; make a plan first, then it is kept for %2</source>
        <translation>“%1” non è mai stato usato; fai prima un piano, poi sarà conservato per %2</translation>
    </message>
    <message>
        <source>The data centre restricts tags, and “%1” is not among those that are allowed; as the administrator add it under Datacenter, Options, User Tag Access, or set that to “free”.</source>
        <translation>Il datacenter limita i tag, e “%1” non è tra quelli ammessi; come amministratore aggiungilo in Datacenter, Options, User Tag Access, o imposta “free”.</translation>
    </message>
    <message>
        <source>The token lacks the right %2 on %1. “castello provider check” prints the commands that give what a deploy needs; by hand, give it to the token, and to its user only if that one is there for Castello alone.</source>
        <translation>Al token manca il permesso %2 su %1. “castello provider check” stampa i comandi che danno ciò che serve a un deploy; a mano, assegnalo al token, e al suo utente solo se esiste unicamente per Castello.</translation>
    </message>
    <message>
        <source>The token may not do this; “castello provider check” says which right is missing, and how to give it.</source>
        <translation>Il token non può farlo; “castello provider check” dice quale permesso manca e come darlo.</translation>
    </message>
    <message>
        <source>The VM is locked (%1); wait until that has ended, or have an administrator unlock the VM.</source>
        <translation>La VM è bloccata (%1); attendi la fine del blocco, o falla sbloccare da un amministratore.</translation>
    </message>
    <message>
        <source>Something else is at work on the VM or the storage; try again when it has ended.</source>
        <translation>Qualcos&apos;altro sta lavorando sulla VM o sullo storage; riprova quando avrà finito.</translation>
    </message>
    <message>
        <source>The VM&apos;s configuration was changed meanwhile; look at it and try again.</source>
        <translation>Nel frattempo la configurazione della VM è stata modificata; controllala e riprova.</translation>
    </message>
    <message>
        <source>What was to be made exists already; look at whose it is.</source>
        <translation>Quanto si doveva creare esiste già; verifica a chi appartiene.</translation>
    </message>
    <message>
        <source>The template&apos;s storage cannot hold linked clones; write “linkedClone: false”, or move the template&apos;s disk to another storage.</source>
        <translation>Lo storage del template non può contenere linked clone; scrivi “linkedClone: false”, o sposta il disco del template su un altro storage.</translation>
    </message>
    <message>
        <source>The VM runs already.</source>
        <translation>La VM è già in esecuzione.</translation>
    </message>
    <message>
        <source>It cannot be taken away while it runs, is protected or is in use.</source>
        <translation>Non si può eliminare mentre è in esecuzione, protetto o in uso.</translation>
    </message>
    <message>
        <source>The Proxmox server knows no host of that name; correct it in the castle.</source>
        <translation>Il server Proxmox non conosce un host con quel nome; correggilo nel castello.</translation>
    </message>
    <message>
        <source>What was asked for does not exist on the Proxmox server.</source>
        <translation>Quanto richiesto non esiste sul server Proxmox.</translation>
    </message>
    <message>
        <source>The Proxmox cluster has no quorum and changes nothing now; bring enough of its hosts back.</source>
        <translation>Il cluster Proxmox non ha quorum e ora non modifica nulla; riporta in funzione abbastanza dei suoi host.</translation>
    </message>
    <message>
        <source>The storage has no space left; make room there and run again.</source>
        <translation>Lo storage non ha più spazio; fai posto lì e riesegui.</translation>
    </message>
    <message>
        <source>The task was broken off, as happens when the host restarts; what it did has to be looked up. Run again to go on.</source>
        <translation>Il task è stato interrotto, come accade quando l’host si riavvia; bisogna guardare che cosa ha fatto. Riesegui per proseguire.</translation>
    </message>
    <message>
        <source>Proxmox could not do it: %1</source>
        <translation>Proxmox non ha potuto farlo: %1</translation>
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
        <source>%1 cannot reach the host that this is about; check that the host is up.</source>
        <translation>%1 non riesce a raggiungere l&apos;host interessato; controlla che l&apos;host sia attivo.</translation>
    </message>
    <message>
        <source>%1 passed the request on and got no answer; whether it was done has to be looked up.</source>
        <translation>%1 ha inoltrato la richiesta senza ricevere risposta; occorre verificare se è stata eseguita.</translation>
    </message>
    <message>
        <source>task %1 %2</source>
        <translation>task %1 %2</translation>
    </message>
    <message>
        <source>%1 refused the login; check user name, realm (root@pam, name@pve) and password, and the code if one was asked for.</source>
        <translation>%1 ha rifiutato l&apos;accesso; controlla nome utente, realm (root@pam, nome@pve) e password, e il codice se è stato chiesto.</translation>
    </message>
    <message>
        <source>%1 did not answer the login; try again.</source>
        <translation>%1 non ha risposto alla richiesta di accesso; riprova.</translation>
    </message>
    <message>
        <source>The second factor of %1 works in a browser only; make an API token and use that.</source>
        <translation>Il secondo fattore di %1 funziona solo in un browser; crea un token API e usa quello.</translation>
    </message>
    <message>
        <source>%1 wants the second factor of %2, and nobody is there to ask; use an API token, or start it yourself.</source>
        <translation>%1 vuole il secondo fattore di %2 e non c&apos;è nessuno a cui chiederlo; usa un token API, o avvialo di persona.</translation>
    </message>
    <message>
        <source>The Proxmox credentials are not complete; enter a token as USER@REALM!ID=SECRET, for example castello@pve!app=…, or a person as USER@REALM:PASSWORD.</source>
        <translation>Le credenziali di Proxmox non sono complete; inserisci un token come UTENTE@REALM!ID=SEGRETO, per esempio castello@pve!app=…, o una persona come UTENTE@REALM:PASSWORD.</translation>
    </message>
    <message>
        <source>%1 does not answer as a Proxmox server does; check the address and the port.</source>
        <translation>%1 non risponde come un server Proxmox; controlla l&apos;indirizzo e la porta.</translation>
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
        <source>The server has been out of reach for minutes, so that nobody knows how the task %1 %2 ended. Once it answers again, run this again: it looks first.</source>
        <translation>Il server è irraggiungibile da minuti, quindi nessuno sa come sia finito il task %1 %2. Quando risponde di nuovo, ripeti: prima viene controllato lo stato.</translation>
    </message>
    <message>
        <source>The task %1 %2 has not ended yet; it goes on. Look at it on the Proxmox server.</source>
        <translation>Il task %1 %2 non è ancora terminato e prosegue. Controllalo sul server Proxmox.</translation>
    </message>
    <message>
        <source>VM %1 on %2</source>
        <translation>VM %1 su %2</translation>
    </message>
    <message>
        <source>%1 does not take the login of %2 any more; start it again to log in anew.</source>
        <translation>%1 non accetta più l&apos;accesso di %2; avvialo di nuovo per accedere da capo.</translation>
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
        <source>this computer to download the image: %1 %</source>
        <translation>in attesa che questo computer scarichi l&apos;immagine: %1 %</translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation>impossibile scrivere %1</translation>
    </message>
    <message>
        <source>this computer to download the image for another host</source>
        <translation>in attesa che questo computer scarichi l&apos;immagine per un altro host</translation>
    </message>
    <message>
        <source>the folder %1 cannot be made</source>
        <translation>impossibile creare la cartella %1</translation>
    </message>
    <message>
        <source>a task on %1 that brings an image</source>
        <translation>un&apos;operazione su %1 che porta un&apos;immagine</translation>
    </message>
    <message>
        <source>the image is still being copied to %1; deploy again when it is there</source>
        <translation>la copia dell’immagine su %1 è ancora in corso; ripeti il deploy quando è finita</translation>
    </message>
    <message>
        <source>the image to be copied to %1</source>
        <translation>in attesa che l’immagine sia copiata su %1</translation>
    </message>
    <message>
        <source>what became of the image; an answer was lost</source>
        <translation>di sapere che ne è dell&apos;immagine; una risposta è andata persa</translation>
    </message>
    <message>
        <source>%1 to download the image</source>
        <translation>in attesa che %1 scarichi l&apos;immagine</translation>
    </message>
    <message>
        <source>the image to be sent to %1: %2 %</source>
        <translation>in attesa dell&apos;invio dell&apos;immagine a %1: %2 %</translation>
    </message>
    <message>
        <source>half of the image lies on %1, left by a copy that was broken off; remove %2 there and deploy again</source>
        <translation>su %1 c’è mezza immagine, lasciata da una copia interrotta; elimina lì %2 e ripeti il deploy</translation>
    </message>
    <message>
        <source>another way: %1 cannot reach the Image Factory</source>
        <translation>un&apos;altra via: %1 non raggiunge la Image Factory</translation>
    </message>
    <message>
        <source>lies on %1</source>
        <translation>si trova su %1</translation>
    </message>
    <message>
        <source>the Image Factory to know the schematic</source>
        <translation>in attesa che l&apos;Image Factory conosca lo schematic</translation>
    </message>
    <message>
        <source>the Image Factory to build the image</source>
        <translation>in attesa che l&apos;Image Factory crei l&apos;immagine</translation>
    </message>
    <message>
        <source>the download ended well and the image is not on %1; look at the task in Proxmox</source>
        <translation>il download è terminato bene ma l&apos;immagine non è su %1; controlla il task in Proxmox</translation>
    </message>
    <message>
        <source>If another cluster uses the same storage, or the host was set up anew, disks with this VMID may be somebody else&apos;s. Remove them by hand only if no cluster on that storage has a VM with this VMID and nobody needs what is on them.</source>
        <translation>Se un altro cluster usa lo stesso storage, o l&apos;host è stato reinstallato, i dischi con questo VMID possono essere di qualcun altro. Rimuovili a mano solo se nessun cluster su quello storage ha una VM con questo VMID e a nessuno serve ciò che contengono.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 su %2</translation>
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
        <source>it has: %1</source>
        <translation>ha: %1</translation>
    </message>
    <message>
        <source>the storage %1 is not active on %2</source>
        <translation>lo storage %1 non è attivo su %2</translation>
    </message>
    <message>
        <source>“pvesm status” on that host says why</source>
        <translation>“pvesm status” su quell&apos;host ne indica il motivo</translation>
    </message>
    <message>
        <source>the disks on %1 take %2, and %3 has %4 left</source>
        <translation>i dischi su %1 occupano %2, e a %3 restano %4</translation>
    </message>
    <message>
        <source>this storage gives every disk its whole size at once; make room, or smaller disks</source>
        <translation>questo storage assegna subito a ogni disco tutta la sua dimensione; fai spazio, o riduci i dischi</translation>
    </message>
    <message>
        <source>the disks on %1 may grow to %2, and %3 has %4 left</source>
        <translation>i dischi su %1 possono crescere fino a %2, e a %3 restano %4</translation>
    </message>
    <message>
        <source>thin storage takes them until it is full; make room, or smaller disks</source>
        <translation>uno storage thin li accetta finché non è pieno; libera spazio, o riduci i dischi</translation>
    </message>
    <message>
        <source>the storage %1 does not take “%2”</source>
        <translation>lo storage %1 non accetta “%2”</translation>
    </message>
    <message>
        <source>allow it with “pvesm set %1 --content %2”</source>
        <translation>consentilo con “pvesm set %1 --content %2”</translation>
    </message>
    <message numerus="yes">
        <source>the host %1 has %n core(s), fewer than %2 shall have</source>
        <translation>
            <numerusform>l’host %1 ha %n core, meno di quanti ne avrà %2</numerusform>
            <numerusform>l’host %1 ha %n core, meno di quanti ne avrà %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Proxmox does not start such a VM; give it fewer cores, or another host</source>
        <translation>Proxmox non avvia una VM così; assegnale meno core, o un altro host</translation>
    </message>
    <message>
        <source>the processor of %1 lacks %2</source>
        <translation>al processore di %1 manca %2</translation>
    </message>
    <message>
        <source>Talos needs x86-64-v2; place the machines on a host with a newer processor, or, when this host is a VM itself, give it the CPU type “host”</source>
        <translation>Talos richiede x86-64-v2; metti le macchine su un host con un processore più recente o, se questo host è a sua volta una VM, assegnale il tipo di CPU “host”</translation>
    </message>
    <message>
        <source>the machines on %1 take %2 of memory; it has %3, of which %4 are free</source>
        <translation>le macchine su %1 occupano %2 di memoria; ne ha %3, di cui %4 liberi</translation>
    </message>
    <message>
        <source>stop other VMs there, give the machines less memory, or place some on another host</source>
        <translation>ferma altre VM lì, assegna meno memoria alle macchine, o mettine alcune su un altro host</translation>
    </message>
    <message>
        <source>%1 keeps the rights that it has. What it lacks itself, its token lacks, too; a token of a user made for Castello, like castello@pve!app, has all that it is given</source>
        <translation>%1 conserva i permessi che ha. Ciò che manca a lui manca anche al suo token; un token di un utente creato per Castello, come castello@pve!app, ha tutto ciò che gli si dà</translation>
    </message>
    <message>
        <source>rights of its own there would replace those that %1 has from above; use a token of a user made for Castello, like castello@pve!app</source>
        <translation>permessi propri su quel percorso sostituirebbero quelli che %1 eredita dall’alto; usa un token di un utente creato per Castello, come castello@pve!app</translation>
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
        <source>certificates would not be valid yet, or not any more; have both follow the same time: “timedatectl set-ntp true”, here, and “chronyc tracking” there says how far off it is</source>
        <translation>i certificati non sarebbero ancora validi, o non più; fai seguire a entrambi la stessa ora: “timedatectl set-ntp true” qui, e “chronyc tracking” là dice di quanto è fuori</translation>
    </message>
    <message>
        <source>%1 has no pool %2</source>
        <translation>%1 non ha un pool %2</translation>
    </message>
    <message>
        <source>make it with “pveum pool add %1”</source>
        <translation>crealo con “pveum pool add %1”</translation>
    </message>
    <message>
        <source>%1 has no host %2</source>
        <translation>%1 non ha un host %2</translation>
    </message>
    <message>
        <source>the host %1 is not online</source>
        <translation>l&apos;host %1 non è online</translation>
    </message>
    <message>
        <source>switch it on, or place its machines elsewhere</source>
        <translation>accendilo, o colloca altrove le sue macchine</translation>
    </message>
    <message>
        <source>the host %1 could not be asked: %2</source>
        <translation>non è stato possibile interrogare l’host %1: %2</translation>
    </message>
    <message>
        <source>“pvecm status” on a host says whether they reach each other</source>
        <translation>“pvecm status” su un host dice se si raggiungono a vicenda</translation>
    </message>
    <message>
        <source>the host %1 has no bridge %2</source>
        <translation>l’host %1 non ha un bridge %2</translation>
    </message>
    <message>
        <source>make it on the host under System, Network</source>
        <translation>crealo sull’host in System, Network</translation>
    </message>
    <message>
        <source>make it on the host under System, Network, or use one that it has: %1</source>
        <translation>crealo sull’host in System, Network, o usane uno che ha: %1</translation>
    </message>
    <message>
        <source>on %1 Talos installs itself from its ISO: the storage %2 takes no disk images to import</source>
        <translation>su %1 Talos si installa dalla sua ISO: lo storage %2 non accetta immagini disco da importare</translation>
    </message>
    <message>
        <source>on %1 Talos installs itself from its ISO: Proxmox VE %2 imports no disk images</source>
        <translation>su %1 Talos si installa dalla sua ISO: Proxmox VE %2 non importa immagini disco</translation>
    </message>
    <message>
        <source>importing is quicker; “pvesm set %1 --content %2” allows it</source>
        <translation>l&apos;importazione è più rapida; “pvesm set %1 --content %2” la consente</translation>
    </message>
    <message>
        <source>importing is quicker; 8.4 and later do it</source>
        <translation>l&apos;importazione è più rapida; è possibile dalla 8.4 in poi</translation>
    </message>
    <message>
        <source>Proxmox VE %1 imports no disk images</source>
        <translation>Proxmox VE %1 non importa immagini disco</translation>
    </message>
    <message>
        <source>update it to 8.4 or later, or write image: auto, so that Talos installs itself from its ISO</source>
        <translation>aggiornalo alla 8.4 o successiva, oppure scrivi image: auto, così Talos si installa dalla sua ISO</translation>
    </message>
    <message>
        <source>as the administrator run on a host: %1</source>
        <translation>come amministratore esegui su un host: %1</translation>
    </message>
    <message>
        <source>%1 has no right to let %2 fetch images: this computer fetches them and sends them there</source>
        <translation>%1 non ha il permesso di far scaricare immagini a %2: le scarica questo computer e le invia</translation>
    </message>
    <message>
        <source>%1 lacks %3 on %4 of %2</source>
        <translation>a %1 manca %3 su %4 di %2</translation>
    </message>
    <message>
        <source>%1 has no rights at all at %2</source>
        <translation>%1 non ha alcun permesso su %2</translation>
    </message>
    <message>
        <source>a token with privilege separation has only what is given to it and to its user; as the administrator run on a host: %1</source>
        <translation>un token con separazione dei privilegi ha solo ciò che è dato a esso e al suo utente; come amministratore esegui su un host: %1</translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3 is no template</source>
        <translation>la VM %1 (%2) su %3 non è un template</translation>
    </message>
    <message>
        <source>“qm template %1” on that host makes it one, for good; it must be off</source>
        <translation>“qm template %1” su quell’host la trasforma in template, per sempre; deve essere spenta</translation>
    </message>
    <message>
        <source>the template %1 is on %2, and %3 has none</source>
        <translation>il template %1 è su %2, e %3 non ne ha</translation>
    </message>
    <message>
        <source>a clone comes to be where its template is: make a template on %1, too, and write the name that both have; or place the machines on %2</source>
        <translation>un clone nasce dov’è il suo template: crea un template anche su %1 e scrivi il nome che hanno entrambi; oppure metti le macchine su %2</translation>
    </message>
    <message>
        <source>make one from a Talos disk image (nocloud) with a cloud-init drive, correct the name, or take the line away, so that Castello fetches an image</source>
        <translation>creane uno da un’immagine disco di Talos (nocloud) con un’unità cloud-init, correggi il nome, o togli la riga, così Castello scarica un’immagine</translation>
    </message>
    <message>
        <source>to show a template to the token, as the administrator run: %1</source>
        <translation>per mostrare un template al token, esegui come amministratore: %1</translation>
    </message>
    <message>
        <source>%1 has no template %2 that the token may see</source>
        <translation>%1 non ha un template %2 che il token possa vedere</translation>
    </message>
    <message>
        <source>the storage %1 of the template %2 cannot hold linked clones (%3)</source>
        <translation>lo storage %1 del template %2 non può contenere linked clone (%3)</translation>
    </message>
    <message>
        <source>take the line away, so that it is copied where it must be, or move the template&apos;s disk to a storage that has linked clones</source>
        <translation>togli la riga, così che sia copiato dove serve, o sposta il disco del template su uno storage che li supporta</translation>
    </message>
    <message>
        <source>the template %1 on %2 has no disk</source>
        <translation>il template %1 su %2 non ha dischi</translation>
    </message>
    <message>
        <source>the template %1 on %2 has the disks %3</source>
        <translation>il template %1 su %2 ha i dischi %3</translation>
    </message>
    <message>
        <source>it must have one, scsi0, with Talos on it; data disks are made by Castello</source>
        <translation>deve averne uno, scsi0, con Talos sopra; i dischi dati li crea Castello</translation>
    </message>
    <message>
        <source>the disk of the template %1 has %2, more than %3 shall have</source>
        <translation>il disco del template %1 ha %2, più di quanto deve avere %3</translation>
    </message>
    <message>
        <source>disks do not shrink: ask for %1 or more as systemDisk</source>
        <translation>i dischi non si rimpiccioliscono: chiedi %1 o più come systemDisk</translation>
    </message>
    <message>
        <source>the template %1 has cloud-init files of its own (cicustom)</source>
        <translation>il template %1 ha file cloud-init propri (cicustom)</translation>
    </message>
    <message>
        <source>its clones would not get their addresses; “qm set %1 --delete cicustom” takes them away</source>
        <translation>i suoi cloni non riceverebbero i loro indirizzi; “qm set %1 --delete cicustom” li toglie</translation>
    </message>
    <message numerus="yes">
        <source>the template %1 has %n network card(s); only the first one gets an address</source>
        <translation>
            <numerusform>il template %1 ha %n scheda di rete; solo la prima riceve un indirizzo</numerusform>
            <numerusform>il template %1 ha %n schede di rete; solo la prima riceve un indirizzo</numerusform>
        </translation>
    </message>
    <message>
        <source>remove the others from the template</source>
        <translation>togli le altre dal template</translation>
    </message>
    <message numerus="yes">
        <source>%n template(s) on %1 are called %2</source>
        <translation>
            <numerusform>%n template su %1 si chiama %2</numerusform>
            <numerusform>%n template su %1 si chiamano %2</numerusform>
        </translation>
    </message>
    <message>
        <source>write the VMID of the right one: %1</source>
        <translation>scrivi il VMID di quello giusto: %1</translation>
    </message>
    <message>
        <source>There is a VM %1 on %2, %3. Unless its task still runs it is a remnant: have an administrator run qm unlock %1 and qm destroy %1 there.</source>
        <translation>Su %2 c’è una VM %1, %3. A meno che il suo task sia ancora in corso, è un residuo: fai eseguire lì da un amministratore qm unlock %1 e qm destroy %1.</translation>
    </message>
    <message>
        <source>which the token may not see</source>
        <translation>che il token non può vedere</translation>
    </message>
    <message>
        <source>locked (%1)</source>
        <translation>bloccata (%1)</translation>
    </message>
    <message>
        <source>a lock of Proxmox that something else holds</source>
        <translation>un lock di Proxmox tenuto da qualcos’altro</translation>
    </message>
    <message>
        <source>another look at VM %1</source>
        <translation>un altro sguardo alla VM %1</translation>
    </message>
    <message>
        <source>%1 of the castle %2, made by Castello. The next line says whose it is: leave it as it is.</source>
        <translation>%1 del castello %2, creata da Castello. La riga seguente dice a chi appartiene: lasciala com&apos;è.</translation>
    </message>
    <message>
        <source>VM %1 to appear; the answer to the create call was lost</source>
        <translation>in attesa che compaia la VM %1; la risposta alla chiamata di creazione è andata persa</translation>
    </message>
    <message>
        <source>the image %1 is not on %2 any more; deploy again</source>
        <translation>l&apos;immagine %1 non è più su %2; ripeti il deploy</translation>
    </message>
    <message>
        <source>there is not exactly one template %1 on %2; plan again</source>
        <translation>non c’è esattamente un template %1 su %2; pianifica di nuovo</translation>
    </message>
    <message>
        <source>VM %1 on %2 is no template any more; plan again</source>
        <translation>la VM %1 su %2 non è più un template; pianifica di nuovo</translation>
    </message>
    <message>
        <source>the template of %1 has the disks %2; it must have one, scsi0, with Talos on it</source>
        <translation>il template di %1 ha i dischi %2; deve averne uno, scsi0, con Talos sopra</translation>
    </message>
    <message>
        <source>VM %1 to be unlocked (%2)</source>
        <translation>in attesa che la VM %1 sia sbloccata (%2)</translation>
    </message>
    <message>
        <source>the VMID %1 has a VM that the token may not see; deploy again, and %2 gets another one</source>
        <translation>il VMID %1 è di una VM che il token non può vedere; ripeti il deploy, e %2 ne riceverà un altro</translation>
    </message>
    <message>
        <source>Proxmox to say whether VMID %1 is free</source>
        <translation>in attesa che Proxmox dica se il VMID %1 è libero</translation>
    </message>
    <message>
        <source>VM %1 was created and is not there; look at its task in Proxmox and deploy again</source>
        <translation>la VM %1 è stata creata ma non c&apos;è; controllane il task in Proxmox e ripeti il deploy</translation>
    </message>
    <message>
        <source>is VM %1 on %2</source>
        <translation>è la VM %1 su %2</translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager has given VM %1 up after an error and switches it neither on nor off. Have an administrator see why (Datacenter, HA) and run “ha-manager set vm:%1 --state disabled” on a Proxmox host; then run this again</source>
        <translation>L’HA manager di Proxmox ha abbandonato la VM %1 dopo un errore e non la accende né la spegne. Fai controllare il motivo a un amministratore (Datacenter, HA) e fagli eseguire “ha-manager set vm:%1 --state disabled” su un host Proxmox; poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager leaves VM %1 as it is, whatever it is asked for. See under Datacenter, HA that it is active and armed, then run this again</source>
        <translation>L’HA manager di Proxmox lascia la VM %1 com’è, qualunque cosa gli si chieda. Controlla in Datacenter, HA che sia attivo e armato, poi esegui di nuovo questo comando</translation>
    </message>
    <message>
        <source>VM %1 is not %2 any more, or not surely ours: nothing was done to it. Look at it in Proxmox and plan again</source>
        <translation>la VM %1 non è più %2, o non è certo che sia nostra: non le è stato fatto nulla. Controllala in Proxmox e rifai il piano</translation>
    </message>
    <message>
        <source>VM %1 of %2 is gone; plan again</source>
        <translation>la VM %1 di %2 non c&apos;è più; rifai il piano</translation>
    </message>
    <message>
        <source>what became of VM %1; an answer was lost</source>
        <translation>in attesa di sapere che ne è della VM %1; una risposta è andata persa</translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation>è aggiornata</translation>
    </message>
    <message numerus="yes">
        <source>has %n core(s) and %1</source>
        <translation>
            <numerusform>ha %n core e %1</numerusform>
            <numerusform>ha %n core e %1</numerusform>
        </translation>
    </message>
    <message>
        <source>is large enough</source>
        <translation>è abbastanza grande</translation>
    </message>
    <message>
        <source>has %1</source>
        <translation>ha %1</translation>
    </message>
    <message>
        <source>runs already</source>
        <translation>è già in esecuzione</translation>
    </message>
    <message>
        <source>runs</source>
        <translation>è in esecuzione</translation>
    </message>
    <message>
        <source>has no ISO in its drive</source>
        <translation>non ha una ISO nel lettore</translation>
    </message>
    <message>
        <source>starts from its disk alone</source>
        <translation>si avvia solo dal proprio disco</translation>
    </message>
    <message>
        <source>the machine to shut down</source>
        <translation>in attesa che la macchina si spenga</translation>
    </message>
    <message>
        <source>is off</source>
        <translation>è spenta</translation>
    </message>
    <message>
        <source>is destroyed</source>
        <translation>è distrutta</translation>
    </message>
    <message>
        <source>is gone; disks with its VMID are still there: %1. %2</source>
        <translation>non esiste più; ci sono ancora dischi con il suo VMID: %1. %2</translation>
    </message>
    <message>
        <source>VM %1 is still on its way to another host; run again when it has arrived. If Proxmox shows no such task, the migration was broken off: have an administrator run qm unlock %1 on %2.</source>
        <translation>La VM %1 sta ancora migrando su un altro host; esegui di nuovo quando è arrivata. Se Proxmox non mostra un task simile, la migrazione è stata interrotta: fai eseguire a un amministratore qm unlock %1 su %2.</translation>
    </message>
    <message>
        <source>%1 does not answer the other hosts of its Proxmox cluster, so that nothing can be done to VM %2 there, which may run on. See that the host is up and reaches the others, then run again.</source>
        <translation>%1 non risponde agli altri host del suo cluster Proxmox, quindi lì non si può fare nulla alla VM %2, che può essere ancora in funzione. Controlla che l’host sia acceso e raggiunga gli altri, poi esegui di nuovo.</translation>
    </message>
    <message>
        <source>VM %1 is on its way to another host</source>
        <translation>la VM %1 sta migrando su un altro host</translation>
    </message>
    <message>
        <source>VM %1 to arrive on another host</source>
        <translation>in attesa che la VM %1 arrivi su un altro host</translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; make its parent writable</source>
        <translation>impossibile creare la cartella %1; rendi scrivibile la cartella superiore</translation>
    </message>
    <message>
        <source>nothing can be written in %1; make room there, or make the folder writable, and run again</source>
        <translation>impossibile scrivere in %1; libera spazio o rendi scrivibile la cartella, poi esegui di nuovo</translation>
    </message>
    <message>
        <source>another run of this castle is in progress since %1 (process %2); wait for it, or end it</source>
        <translation>un&apos;altra esecuzione di questo castello è in corso dal %1 (processo %2); attendine la fine o terminala</translation>
    </message>
    <message>
        <source>there is nobody to encrypt to; name at least one age recipient</source>
        <translation>non c&apos;è nessuno per cui cifrare; indica almeno un destinatario age</translation>
    </message>
    <message numerus="yes">
        <source>none of the %n age identities opens the file; ask one of its recipients to add you</source>
        <translation>
            <numerusform>la sola identità age disponibile (%n) non apre il file; chiedi a uno dei destinatari di aggiungerti</numerusform>
            <numerusform>nessuna delle %n identità age apre il file; chiedi a uno dei destinatari di aggiungerti</numerusform>
        </translation>
    </message>
    <message>
        <source>the passphrase is empty; give one</source>
        <translation>la passphrase è vuota; inseriscine una</translation>
    </message>
    <message>
        <source>the passphrase does not open the file; check it and try again</source>
        <translation>la passphrase non apre il file; controllala e riprova</translation>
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
        <translation>il file %1 non si può leggere; controllane proprietario e permessi</translation>
    </message>
    <message>
        <source>the file %1 cannot be written; check who owns its folder and the permissions</source>
        <translation>il file %1 non si può scrivere; controlla proprietario e permessi della sua cartella</translation>
    </message>
    <message>
        <source>the file %1 could not be written whole and was left as it was; make room on the disk</source>
        <translation>il file %1 non si è potuto scrivere per intero ed è rimasto com&apos;era; libera spazio sul disco</translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; check the permissions of the one above</source>
        <translation>impossibile creare la cartella %1; controlla i permessi di quella superiore</translation>
    </message>
    <message>
        <source>secrets of the environment cannot be changed from here; set %1 where Castello is started</source>
        <translation>i segreti dell&apos;ambiente non si possono modificare da qui; imposta %1 dove viene avviato Castello</translation>
    </message>
    <message>
        <source>the environment</source>
        <translation>l&apos;ambiente</translation>
    </message>
    <message>
        <source>the system keychain refused; unlock it and allow Castello to use it</source>
        <translation>il portachiavi di sistema ha rifiutato; sbloccalo e consenti a Castello di usarlo</translation>
    </message>
    <message numerus="yes">
        <source>the system keychain did not answer within %n minute(s); unlock it and try again</source>
        <translation>
            <numerusform>il portachiavi di sistema non ha risposto entro %n minuto; sbloccalo e riprova</numerusform>
            <numerusform>il portachiavi di sistema non ha risposto entro %n minuti; sbloccalo e riprova</numerusform>
        </translation>
    </message>
    <message>
        <source>the system keychain</source>
        <translation>il portachiavi di sistema</translation>
    </message>
    <message>
        <source>%1 does not hold Castello&apos;s secrets; move it away to begin a new one</source>
        <translation>%1 non contiene i segreti di Castello; spostalo altrove per iniziarne uno nuovo</translation>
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
        <source>the text is missing</source>
        <translation>il testo manca</translation>
    </message>
    <message>
        <source>this is not base64 of 32 bytes</source>
        <translation>questo non è base64 di 32 byte</translation>
    </message>
    <message>
        <source>this is not a token of the form abcdef.0123456789abcdef</source>
        <translation>questo non è un token della forma abcdef.0123456789abcdef</translation>
    </message>
    <message>
        <source>this is not base64</source>
        <translation>questo non è base64</translation>
    </message>
    <message>
        <source>make the Talos secrets</source>
        <translation>creazione dei segreti Talos</translation>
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
        <source>there is no Talos secrets bundle at %1; deploy makes one, or take it from Git</source>
        <translation>nessun bundle dei segreti Talos in %1; il deploy ne crea uno, oppure prendilo da Git</translation>
    </message>
    <message>
        <source>the secrets would be encrypted to operators of whom none is you; add your age recipient to secrets.operators of the castle</source>
        <translation>i segreti verrebbero cifrati per operatori tra cui non ci sei tu; aggiungi il tuo destinatario age a secrets.operators del castello</translation>
    </message>
    <message>
        <source>the file has no age recipient; add one with sops updatekeys</source>
        <translation>il file non ha destinatari age; aggiungine uno con sops updatekeys</translation>
    </message>
    <message>
        <source>none of your age identities opens the file; give the identity of one of its recipients: %1</source>
        <translation>nessuna delle identità age disponibili apre il file; indica l&apos;identità di uno dei suoi destinatari: %1</translation>
    </message>
    <message>
        <source>the file was changed after it was encrypted: its MAC does not fit; take it from Git again, or edit it with sops</source>
        <translation>il file è stato modificato dopo essere stato cifrato: il MAC non corrisponde; riprendilo da Git, o modificalo con sops</translation>
    </message>
    <message>
        <source>only a mapping without a key “sops” can be encrypted; rename that key</source>
        <translation>si può cifrare solo una mappa senza una chiave “sops”; rinomina quella chiave</translation>
    </message>
    <message>
        <source>the file has keys that are not age keys, which would be lost; edit it with sops</source>
        <translation>il file ha chiavi che non sono chiavi age e che andrebbero perse; modificalo con sops</translation>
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
        <source>“%1” is no line of an environment file; write it as one value</source>
        <translation>“%1” non è una riga di un file di variabili; scrivilo come un solo valore</translation>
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
        <source>a whole number has more than 64 bits; write it as a text in quotes</source>
        <translation>un numero intero ha più di 64 bit; scrivilo come testo tra virgolette</translation>
    </message>
    <message>
        <source>a number is infinite or none at all; write it as a text in quotes</source>
        <translation>un numero è infinito o non è un numero; scrivilo come testo tra virgolette</translation>
    </message>
    <message>
        <source>a value is not text; decrypt the file with sops itself</source>
        <translation>un valore non è testo; decifra il file con sops stesso</translation>
    </message>
    <message>
        <source>it is not a value that SOPS encrypted</source>
        <translation>non è un valore cifrato da SOPS</translation>
    </message>
    <message>
        <source>%1 sent an etcd snapshot that is not whole; try again.</source>
        <translation>%1 ha inviato uno snapshot di etcd incompleto; riprova.</translation>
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
        <source>%1 gave an answer that Castello cannot read; check that Talos runs there.</source>
        <translation>%1 ha dato una risposta che Castello non può leggere; controlla che lì sia in esecuzione Talos.</translation>
    </message>
    <message>
        <source>%1 does not answer now; try again.</source>
        <translation>%1 non risponde adesso; riprova.</translation>
    </message>
    <message>
        <source>%1 broke off before it said whether it was done; look at the machine before repeating it.</source>
        <translation>%1 ha interrotto la connessione prima di dire se l’operazione è stata eseguita; prima di ripeterla, controlla la macchina.</translation>
    </message>
    <message>
        <source>%1 does not accept this; correct what it names.</source>
        <translation>%1 non lo accetta; correggi quanto indica.</translation>
    </message>
    <message>
        <source>%1 does not have this.</source>
        <translation>%1 non ha quanto richiesto.</translation>
    </message>
    <message>
        <source>On %1 this was done before.</source>
        <translation>Su %1 era già stato fatto.</translation>
    </message>
    <message>
        <source>%1 cannot do this in its present state; wait and try again.</source>
        <translation>%1 non può farlo nel suo stato attuale; attendi e riprova.</translation>
    </message>
    <message>
        <source>%1 does not allow this; the client certificate needs the role os:admin, and in maintenance mode only reading and applying a config are allowed.</source>
        <translation>%1 non lo consente; il certificato client richiede il ruolo os:admin e in maintenance mode è consentito solo leggere e applicare una configurazione.</translation>
    </message>
    <message>
        <source>%1 is not ready to answer; try again.</source>
        <translation>%1 non è pronto a rispondere; riprova.</translation>
    </message>
    <message>
        <source>%1 took too long; try again.</source>
        <translation>%1 ha impiegato troppo tempo; riprova.</translation>
    </message>
    <message>
        <source>The Talos version on %1 does not know this call.</source>
        <translation>La versione di Talos su %1 non conosce questa chiamata.</translation>
    </message>
    <message>
        <source>%1 failed; its own words follow.</source>
        <translation>%1 ha fallito; segue il suo messaggio.</translation>
    </message>
    <message>
        <source>Talos gave an empty answer; try again.</source>
        <translation>Talos ha dato una risposta vuota; riprova.</translation>
    </message>
    <message>
        <source>Talos says something about “%1” that Castello cannot read; its version may be too new.</source>
        <translation>Talos riferisce su “%1” qualcosa che Castello non può leggere; la sua versione potrebbe essere troppo recente.</translation>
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
        <source>Addresses for machines, and how they reach the outside.</source>
        <translation>Gli indirizzi delle macchine, e come raggiungono l&apos;esterno.</translation>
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
        <source>MetalLB: gives services addresses of your network.</source>
        <translation>MetalLB: assegna ai servizi indirizzi della tua rete.</translation>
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
        <source>A Git repository: for the castle&apos;s own files, and for what Flux reads.</source>
        <translation>Un repository Git: per i file del castello e per ciò che legge Flux.</translation>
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
        <source>%1: %2 in all; %3 used by others, %4 by this castle, %5 planned.</source>
        <translation>%1: %2 in tutto; %3 usati da altri, %4 da questo castello, %5 pianificati.</translation>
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
        <source>%1 cannot be read; items are placed anew</source>
        <translation>%1 non si può leggere; gli elementi vengono disposti da capo</translation>
    </message>
    <message>
        <source>%1 is damaged or of another version; items are placed anew, and saving replaces it</source>
        <translation>%1 è danneggiato o di un&apos;altra versione; gli elementi vengono disposti da capo e il salvataggio lo sostituisce</translation>
    </message>
    <message>
        <source>%1 cannot be written; the castle itself was saved</source>
        <translation>%1 non si può scrivere; il castello invece è stato salvato</translation>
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
        <source>say what to do; “castello help” lists the commands</source>
        <translation>indica che cosa fare; “castello help” elenca i comandi</translation>
    </message>
    <message>
        <source>“%1” is a castle, and there is no display to show it on; say what to do with it, for example “castello validate %1”</source>
        <translation>“%1” è un castello, e non c&apos;è uno schermo su cui mostrarlo; di&apos; che cosa farne, per esempio “castello validate %1”</translation>
    </message>
    <message>
        <source>“%1” is a file, but none with the name of a castle; castles end in .castle.yaml</source>
        <translation>“%1” è un file, ma non ha il nome di un castello; i castelli finiscono in .castle.yaml</translation>
    </message>
    <message>
        <source>“%1” is no command; “castello help” lists them</source>
        <translation>“%1” non è un comando; “castello help” li elenca</translation>
    </message>
    <message>
        <source>say what to do with “%1”:
%2</source>
        <translation>indica che cosa fare con “%1”:
%2</translation>
    </message>
    <message>
        <source>--%1 does not belong to this command</source>
        <translation>--%1 non appartiene a questo comando</translation>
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
        <source>lab speed, times real time: 1 to 1000</source>
        <translation>velocità del lab rispetto al tempo reale: da 1 a 1000</translation>
    </message>
    <message>
        <source>where secrets are: keychain, environment or file:PATH</source>
        <translation>dove sono i segreti: keychain, environment o file:PATH</translation>
    </message>
    <message>
        <source>do not ask</source>
        <translation>non chiedere conferma</translation>
    </message>
    <message>
        <source>plan the destruction</source>
        <translation>pianifica la distruzione</translation>
    </message>
    <message>
        <source>only when its lifetime is over; else do nothing</source>
        <translation>solo quando la sua durata di vita è finita; altrimenti non fare nulla</translation>
    </message>
    <message>
        <source>do what this plan says, and nothing else, without asking</source>
        <translation>fa ciò che dice questo piano, e nient’altro, senza chiedere</translation>
    </message>
    <message>
        <source>what to start from: another castle than the sample, or a snapshot of etcd</source>
        <translation>da che cosa partire: un castello diverso dall’esempio, o uno snapshot di etcd</translation>
    </message>
    <message>
        <source>what its owner may do: os:admin, os:operator, os:reader, os:etcd:backup</source>
        <translation>che cosa può fare chi lo ha: os:admin, os:operator, os:reader, os:etcd:backup</translation>
    </message>
    <message>
        <source>how long it is valid; a year if not said</source>
        <translation>per quanto tempo vale; un anno se non è detto</translation>
    </message>
    <message>
        <source>print JSON</source>
        <translation>stampa in JSON</translation>
    </message>
    <message>
        <source>deploy a castle in the lab, from nothing, and show what came of it</source>
        <translation>esegue il deploy di un castello nel lab, da zero, e ne mostra il risultato</translation>
    </message>
    <message>
        <source>check a castle; nothing is contacted</source>
        <translation>controlla un castello; non viene contattato nulla</translation>
    </message>
    <message>
        <source>write every file that follows from a castle</source>
        <translation>scrive tutti i file che derivano da un castello</translation>
    </message>
    <message>
        <source>show what a deploy would do; exit code 2 when that is something</source>
        <translation>mostra che cosa farebbe un deploy; codice di uscita 2 se c&apos;è qualcosa da fare</translation>
    </message>
    <message>
        <source>create or update the cluster</source>
        <translation>crea o aggiorna il cluster</translation>
    </message>
    <message>
        <source>destroy every machine of the castle</source>
        <translation>distrugge ogni macchina del castello</translation>
    </message>
    <message>
        <source>show the status</source>
        <translation>mostra lo stato</translation>
    </message>
    <message>
        <source>print what kubectl needs to reach the cluster, as its administrator: a secret</source>
        <translation>stampa ciò che serve a kubectl per raggiungere il cluster come amministratore: un segreto</translation>
    </message>
    <message>
        <source>print what talosctl needs to reach the machines: a secret</source>
        <translation>stampa ciò che serve a talosctl per raggiungere le macchine: un segreto</translation>
    </message>
    <message>
        <source>make a VM that lost its marks, or was made by hand, a machine of the castle</source>
        <translation>rende macchina del castello una VM che ha perso i suoi segni o è stata creata a mano</translation>
    </message>
    <message>
        <source>save an etcd snapshot beside the castle, encrypted for its operators</source>
        <translation>salva uno snapshot di etcd accanto al castello, cifrato per i suoi operatori</translation>
    </message>
    <message>
        <source>restore etcd after half or more of the control planes were lost</source>
        <translation>ripristina etcd dopo la perdita di almeno la metà dei control plane</translation>
    </message>
    <message>
        <source>list the Talos images that lie on the castle&apos;s storages</source>
        <translation>elenca le immagini di Talos che si trovano sugli storage del castello</translation>
    </message>
    <message>
        <source>delete those that this castle does not use</source>
        <translation>elimina quelle che questo castello non usa</translation>
    </message>
    <message>
        <source>print what an administrator runs there to make a token with just the rights needed</source>
        <translation>stampa ciò che un amministratore esegue lì per creare un token con i soli permessi necessari</translation>
    </message>
    <message>
        <source>change one value in a castle file and nothing else in it</source>
        <translation>modifica un valore in un file di castello e nient&apos;altro</translation>
    </message>
    <message>
        <source>write a castle with an identity of its own, from the sample or from another castle</source>
        <translation>scrive un castello con identità propria, dall&apos;esempio o da un altro castello</translation>
    </message>
    <message>
        <source>print the castle&apos;s Talos secrets in clear, as talosctl reads them</source>
        <translation>stampa in chiaro i segreti Talos del castello, come li legge talosctl</translation>
    </message>
    <message>
        <source>make the operator&apos;s age identity, keep it in the key store and print its recipient</source>
        <translation>crea l&apos;identità age dell&apos;operatore, la conserva nell&apos;archivio delle chiavi e ne stampa il destinatario</translation>
    </message>
    <message>
        <source>print the recipient of the operator&apos;s age identity</source>
        <translation>stampa il destinatario dell&apos;identità age dell&apos;operatore</translation>
    </message>
    <message>
        <source>make the age identity that the cluster gets, which opens encrypted workloads and nothing else, and print its recipient</source>
        <translation>crea l’identità age data al cluster, che apre i workload cifrati e nient’altro, e mostra il suo destinatario</translation>
    </message>
    <message>
        <source>print the key with which the cluster reads the workloads repository, to be registered there</source>
        <translation>mostra la chiave con cui il cluster legge il repository dei workload, da registrare lì</translation>
    </message>
    <message>
        <source>reconcile now, and wait until everything, or one part such as longhorn, is in sync with Git</source>
        <translation>riconcilia ora, e attende che tutto, o una parte come longhorn, sia allineato a Git</translation>
    </message>
    <message>
        <source>show how the cluster differs from the workloads repository, and change nothing; the exit code is 2 when it does</source>
        <translation>mostra in che cosa il cluster è diverso dal repository dei workload, senza cambiare nulla; il codice d&apos;uscita è 2 se lo è</translation>
    </message>
    <message>
        <source>suspend Flux for everything, or one part</source>
        <translation>sospende Flux per tutto, o per una parte</translation>
    </message>
    <message>
        <source>resume what was suspended</source>
        <translation>riprende ciò che era sospeso</translation>
    </message>
    <message>
        <source>store a secret, read from the terminal or standard input</source>
        <translation>salva un segreto, letto dal terminale o dallo standard input</translation>
    </message>
    <message>
        <source>let castles send a provider&apos;s credentials to one more server</source>
        <translation>consente ai castelli di inviare le credenziali di un provider a un altro server</translation>
    </message>
    <message>
        <source>remove a secret from the key store</source>
        <translation>rimuove un segreto dall&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>show the lab and what is in it</source>
        <translation>mostra il lab e che cosa contiene</translation>
    </message>
    <message>
        <source>empty the lab; from now on it plays that release of Proxmox VE</source>
        <translation>svuota il lab; da ora in poi simula quella versione di Proxmox VE</translation>
    </message>
    <message>
        <source>stop the lab; its state is lost</source>
        <translation>ferma il lab; il suo stato va perso</translation>
    </message>
    <message>
        <source>put a VM that is not ours into the lab</source>
        <translation>mette nel lab una VM che non è nostra</translation>
    </message>
    <message>
        <source>clone a VM in the lab by hand, with its tags and description</source>
        <translation>clona a mano una VM nel lab, con i suoi tag e la sua descrizione</translation>
    </message>
    <message>
        <source>cut a host&apos;s power, for two minutes or so many seconds of the lab&apos;s time; 0 is for good</source>
        <translation>toglie la corrente a un host, per due minuti o per tanti secondi del tempo del lab; 0 è per sempre</translation>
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
    <message>
        <source>Castello %1: Talos Linux clusters on Proxmox VE, from one file and back.

Usage: castello [FILE] opens the window, castello COMMAND works without one:

</source>
        <translation>Castello %1: cluster Talos Linux su Proxmox VE, da un solo file e ritorno.

Uso: castello [FILE] apre la finestra, castello COMANDO funziona senza:

</translation>
    </message>
    <message>
        <source>
“castello help COMMAND” tells its options, “castello help rules” what a castle is checked for.
Exit codes: 0 done or no change, 1 error, 2 the plan has changes.
</source>
        <translation>
“castello help COMANDO” ne dice le opzioni, “castello help rules” che cosa si controlla in un castello.
Codici di uscita: 0 fatto o nessuna modifica, 1 errore, 2 il piano ha modifiche.
</translation>
    </message>
    <message>
        <source>%1 has no lifetime; write one, for example metadata.lifetime: 12h</source>
        <translation>%1 non ha una durata di vita; scrivine una, ad esempio metadata.lifetime: 12h</translation>
    </message>
    <message>
        <source>the machines of %1 do not tell since when they are there; destroy it without --expired</source>
        <translation>le macchine di %1 non dicono da quando ci sono; distruggilo senza --expired</translation>
    </message>
    <message>
        <source>%1 is not there: there is nothing to destroy</source>
        <translation>%1 non c&apos;è: non c&apos;è nulla da distruggere</translation>
    </message>
    <message>
        <source>%1 expires on %2: nothing was done</source>
        <translation>%1 scade il %2: non è stato fatto nulla</translation>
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
        <source>etcd has lost its majority for good. It is recovered from the data of %1, the newest there is; they are kept beside the castle first.</source>
        <translation>etcd ha perso la maggioranza per sempre. Si recupera dai dati di %1, i più recenti che ci siano; prima vengono salvati accanto al castello.</translation>
    </message>
    <message>
        <source>etcd has lost its majority for good. It is recovered from %1.</source>
        <translation>etcd ha perso la maggioranza per sempre. Si recupera da %1.</translation>
    </message>
    <message>
        <source>Lost is everything that was done in the cluster since %1, %2 ago.</source>
        <comment>time, age</comment>
        <translation>Si perde tutto ciò che è stato fatto nel cluster dal %1, %2 fa.</translation>
    </message>
    <message>
        <source>Lost is everything that was done in the cluster since that file was made.</source>
        <translation>Si perde tutto ciò che è stato fatto nel cluster da quando quel file è stato creato.</translation>
    </message>
    <message>
        <source>%1 is wiped but for its config and its data disks, and starts anew.</source>
        <translation>%1 viene cancellata, tranne la configurazione e i dischi dati, e si riavvia.</translation>
    </message>
    <message>
        <source>%1 runs pods: Longhorn replicas on its system disk are lost. A volume with no other replica is lost too.</source>
        <translation>%1 esegue pod: le repliche di Longhorn sul suo disco di sistema vanno perse. Se un volume non ne ha altre, è perso anche il volume.</translation>
    </message>
    <message>
        <source>If %1 can come back, stop here and start them: then nothing is lost.</source>
        <translation>Se %1 possono tornare, fermati qui e avviali: allora non si perde nulla.</translation>
    </message>
    <message>
        <source>%1 does not answer and may have old data of etcd: it must not come back with them. Start its host without its network, and destroy its VM there.</source>
        <translation>%1 non risponde e può avere vecchi dati di etcd: non deve tornare con quelli. Avvia il suo host senza rete, e distruggi lì la sua VM.</translation>
    </message>
    <message>
        <source>Volumes on other disks keep their data; Longhorn forgets replicas that are newer.</source>
        <translation>I volumi su altri dischi conservano i dati; Longhorn dimentica le repliche più recenti.</translation>
    </message>
    <message>
        <source>Waiting for the snapshot of %1</source>
        <translation>In attesa dello snapshot di %1</translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
        <translation>Snapshot di etcd salvato in %1 (%2).</translation>
    </message>
    <message>
        <source>An operator opens it by hand: age -d -i IDENTITY-FILE %1 &gt; etcd.db</source>
        <translation>Un operatore lo apre a mano: age -d -i FILE-IDENTITÀ %1 &gt; etcd.db</translation>
    </message>
    <message>
        <source>Deleted, since there are newer ones: %1</source>
        <translation>Eliminati, perché ce ne sono di più recenti: %1</translation>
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
    <message>
        <source>Waiting for %1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>%1 is read without a key.</source>
        <translation>%1 si legge senza chiave.</translation>
    </message>
    <message>
        <source>Register this key at %1, to read and to write; the cluster has its other half:</source>
        <translation>Registra questa chiave presso %1, in lettura e scrittura; il cluster ha l&apos;altra metà:</translation>
    </message>
    <message>
        <source>Register this key at %1, to read only; the cluster has its other half:</source>
        <translation>Registra questa chiave su %1, in sola lettura; il cluster ha l’altra metà:</translation>
    </message>
    <message>
        <source>Set secrets.cluster of the castle to this recipient; then the cluster opens what is encrypted for it, and nothing else:</source>
        <translation>Imposta secrets.cluster del castello su questo destinatario; così il cluster apre quello che è cifrato per lui, e nient’altro:</translation>
    </message>
    <message>
        <source>what was read makes no castle; please report it</source>
        <translation>ciò che è stato letto non forma un castello; segnalalo, per favore</translation>
    </message>
    <message>
        <source>%1 exists; name another file with --out</source>
        <translation>%1 esiste; indica un altro file con --out</translation>
    </message>
    <message numerus="yes">
        <source>Wrote %1 with %n machine(s).</source>
        <translation>
            <numerusform>Scritto %1 con %n macchina.</numerusform>
            <numerusform>Scritto %1 con %n macchine.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 holds an operator&apos;s identity already; “castello identity show” prints its recipient. Replacing it would lock you out of your castles</source>
        <translation>%1 contiene già l&apos;identità di un operatore; “castello identity show” ne stampa il destinatario. Sostituirla farebbe perdere l&apos;accesso ai tuoi castelli</translation>
    </message>
    <message>
        <source>Kept in %1 as “%2”. Make a copy of that entry in a safe place: whoever loses it loses the castles&apos; secrets. Recipient:</source>
        <translation>Conservata la voce “%2”; archivio: %1. Fanne una copia in un luogo sicuro: chi la perde, perde i segreti dei castelli. Destinatario:</translation>
    </message>
    <message>
        <source>%1 holds no operator&apos;s identity; “castello identity new” makes one</source>
        <translation>%1 non contiene l&apos;identità di un operatore; “castello identity new” ne crea una</translation>
    </message>
    <message>
        <source>%1 (not shown):</source>
        <translation>%1 (non mostrato):</translation>
    </message>
    <message>
        <source>Kept in %1 as “%2”.</source>
        <translation>Conservata la voce “%2”; archivio: %1.</translation>
    </message>
    <message>
        <source>As before it is for %1 only.</source>
        <translation>Come prima, è solo per %1.</translation>
    </message>
    <message>
        <source>Castles may send “%1” to %2 now.</source>
        <translation>Ora i castelli possono inviare “%1” a %2.</translation>
    </message>
    <message>
        <source>“%1” is not in %2 any more.</source>
        <translation>La voce “%1” non c&apos;è più; archivio: %2.</translation>
    </message>
    <message>
        <source>“%1” is no VMID; write a number</source>
        <translation>“%1” non è un VMID; scrivi un numero</translation>
    </message>
    <message>
        <source>The lab does not run; a rehearsal starts it.</source>
        <translation>Il lab non è in esecuzione; lo avvia una prova (castello rehearse).</translation>
    </message>
    <message>
        <source>The lab is running at %1 times real time; its Proxmox is %2</source>
        <translation>Il lab è in esecuzione, %1 volte più veloce del reale; il suo Proxmox è %2</translation>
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
        <source>The lab does not run.</source>
        <translation>Il lab non è in esecuzione.</translation>
    </message>
    <message>
        <source>The lab has ended.</source>
        <translation>Il lab è terminato.</translation>
    </message>
    <message>
        <source>VM %1 (%2) is in the lab.</source>
        <translation>La VM %1 (%2) è nel lab.</translation>
    </message>
    <message>
        <source>VM %1 is a clone of VM %2.</source>
        <translation>La VM %1 è un clone della VM %2.</translation>
    </message>
    <message>
        <source>“%1” is no number of seconds; write one, or 0 for good</source>
        <translation>“%1” non è un numero di secondi; scrivine uno, o 0 per sempre</translation>
    </message>
    <message>
        <source>%1 is off, and stays so.</source>
        <translation>%1 è spento, e resta così.</translation>
    </message>
    <message numerus="yes">
        <source>%1 is off; it comes back in %n second(s).</source>
        <translation>
            <numerusform>%1 è spento; torna tra %n secondo.</numerusform>
            <numerusform>%1 è spento; torna tra %n secondi.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has errors; nothing was done</source>
        <translation>%1 contiene errori; non è stato fatto nulla</translation>
    </message>
    <message>
        <source>the castle or the cluster has changed since the plan was made, and more would have to be done; nothing was done. Review what is planned now, and plan again</source>
        <translation>il castello o il cluster è cambiato da quando è stato fatto il piano e ci sarebbe altro da fare; non è stato fatto nulla. Controlla il piano attuale e pianifica di nuovo</translation>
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
        <source>    most likely: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation>    molto probabilmente: %1 %2</translation>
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
        <source>left over: %1</source>
        <translation>rimasto: %1</translation>
    </message>
    <message>
        <source>Done: no VM, disk or other resource of %1 is left. Images stay for the next time.</source>
        <translation>Fatto: di %1 non resta nessuna VM, nessun disco né altra risorsa. Le immagini restano per la prossima volta.</translation>
    </message>
    <message>
        <source>the plan cannot be written to %1 (%2); choose another place</source>
        <translation>il piano non può essere scritto in %1 (%2); scegli un altro posto</translation>
    </message>
    <message>
        <source>the plan %1 was made for another castle file, for this one before it was changed, or for another place (the lab, or your providers); nothing was done. Make the plan again</source>
        <translation>il piano %1 è stato fatto per un altro file di castello, per questo prima che venisse modificato o per un altro posto (il lab o i provider); non è stato fatto nulla. Rifai il piano</translation>
    </message>
    <message>
        <source>machine config: other values of %1</source>
        <translation>machine config: altri valori di %1</translation>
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
        <source>no answer</source>
        <translation>nessuna risposta</translation>
    </message>
    <message>
        <source>waits for its config</source>
        <translation>attende configurazione</translation>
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
        <source>  expires on %1</source>
        <translation>  scade il %1</translation>
    </message>
    <message>
        <source>  not touched: VM %1 (%2) on %3: %4</source>
        <translation>  non toccata: VM %1 (%2) su %3: %4</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>non risponde</translation>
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
        <translation>%1 · in funzione</translation>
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
        <source>none yet; %1 %2 if that is free</source>
        <translation>ancora nessuna; %1 %2 se libero</translation>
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
        <source>Identity</source>
        <translation>Identità</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Macchine</translation>
    </message>
    <message numerus="yes">
        <source>%n drawn here</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n disegnata qui</numerusform>
            <numerusform>%n disegnate qui</numerusform>
        </translation>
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
        <source>%1, from before it was renamed</source>
        <translation>%1, precedente al cambio di nome</translation>
    </message>
    <message>
        <source>Flux state</source>
        <translation>Stato di Flux</translation>
    </message>
    <message>
        <source>none yet; “Save as” gives one</source>
        <translation>ancora nessuna; “Salva con nome” ne assegna una</translation>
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
        <source>The host’s name in %1. Another name means another host: machines that were made on the old one move.</source>
        <translation>Il nome dell&apos;host in %1. Un altro nome indica un altro host: le macchine create su quello vecchio vengono spostate.</translation>
    </message>
    <message>
        <source>Provider %1</source>
        <translation>Provider %1</translation>
    </message>
    <message>
        <source>Machines are called after it: NAME-1, NAME-2. A new name keeps the machines and their addresses; their host names change.</source>
        <translation>Le macchine ne prendono il nome: NOME-1, NOME-2. Con un nome nuovo le macchine e i loro indirizzi restano; cambiano i nomi host.</translation>
    </message>
    <message>
        <source>What groups and providers call this network.</source>
        <translation>Il nome con cui gruppi e provider indicano questa rete.</translation>
    </message>
    <message>
        <source>Its namespace on the cluster too. Under a new name it is another application, which does not see what the old one stored.</source>
        <translation>Anche il suo namespace sul cluster. Con un nome nuovo è un’altra applicazione, che non vede quello che la vecchia ha salvato.</translation>
    </message>
    <message>
        <source>What groups call this provider: NAME/HOST.</source>
        <translation>Il nome con cui i gruppi indicano questo provider: NOME/HOST.</translation>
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
        <source>What is changed here is changed in all of them.</source>
        <translation>Ciò che si modifica qui viene modificato in tutti.</translation>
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
        <source>production</source>
        <comment>issuer of certificates</comment>
        <translation>produzione</translation>
    </message>
    <message>
        <source>staging</source>
        <comment>issuer of certificates</comment>
        <translation>staging</translation>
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
        <source>why</source>
        <comment>reason of a change in the plan</comment>
        <translation>motivo</translation>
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
    <message>
        <source>is read first</source>
        <translation>prima viene letto</translation>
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
        <source>made once, kept encrypted beside the castle</source>
        <translation>creati una sola volta, conservati cifrati accanto al castello</translation>
    </message>
    <message>
        <source>Talos image</source>
        <translation>immagine Talos</translation>
    </message>
    <message>
        <source>on %1; shared, so it stays after a destroy</source>
        <translation>su %1; è condivisa, quindi resta dopo una distruzione</translation>
    </message>
    <message>
        <source>Kubernetes cluster</source>
        <translation>cluster Kubernetes</translation>
    </message>
    <message>
        <source>bootstrapped once, on %1</source>
        <translation>bootstrap eseguito una sola volta, su %1</translation>
    </message>
    <message>
        <source>runs on the cluster and keeps it in sync with Git</source>
        <translation>gira sul cluster e lo mantiene allineato a Git</translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) managed by Flux</source>
        <translation>
            <numerusform>%n parte gestita da Flux</numerusform>
            <numerusform>%n parti gestite da Flux</numerusform>
        </translation>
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
        <source>No difference: %1 is as shown here.</source>
        <translation>Nessuna differenza: %1 è come mostrato qui.</translation>
    </message>
    <message>
        <source>The castle no longer gives this file.</source>
        <translation>Il castello non produce più questo file.</translation>
    </message>
    <message>
        <source>In the text: “%1”, line %2</source>
        <translation>Nel testo: “%1”, riga %2</translation>
    </message>
    <message>
        <source>The castle would ask for other addresses than these have: %1.</source>
        <translation>Il castello chiederebbe indirizzi diversi da quelli che hanno: %1.</translation>
    </message>
    <message>
        <source>The Kubernetes API would leave %1, where every kubeconfig that was handed out looks for it.</source>
        <translation>L&apos;API di Kubernetes lascerebbe %1, dove la cercano tutti i kubeconfig già distribuiti.</translation>
    </message>
    <message>
        <source>Nothing happens to them before you deploy.</source>
        <translation>Non succede nulla prima del prossimo deploy.</translation>
    </message>
    <message numerus="yes">
        <source>Readdress %n running machine(s)?</source>
        <translation>
            <numerusform>Cambiare indirizzo a %n macchina in esecuzione?</numerusform>
            <numerusform>Cambiare indirizzo a %n macchine in esecuzione?</numerusform>
        </translation>
    </message>
    <message>
        <source>Change a running cluster&apos;s address?</source>
        <translation>Cambiare indirizzo a un cluster in esecuzione?</translation>
    </message>
    <message>
        <source>&amp;Change the castle</source>
        <translation>&amp;Cambia il castello</translation>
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
        <source>Castello knows no web interface of this provider</source>
        <translation>Castello non conosce un&apos;interfaccia web di questo provider</translation>
    </message>
    <message>
        <source>Select a machine or a host first</source>
        <translation>Seleziona prima una macchina o un host</translation>
    </message>
    <message>
        <source>The lab has no web interface; switch to the castle&apos;s own providers</source>
        <translation>Il lab non ha un&apos;interfaccia web; passa ai provider del castello</translation>
    </message>
    <message>
        <source>This machine has no VM yet; a deploy makes it</source>
        <translation>Questa macchina non ha ancora una VM; la crea un deploy</translation>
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
        <source>Its notes, which stay:</source>
        <translation>Le sue note, che restano:</translation>
    </message>
    <message>
        <source>It becomes %1. Its disks stay as they are; what changes:</source>
        <translation>Diventa %1. I suoi dischi restano come sono; che cosa cambia:</translation>
    </message>
    <message>
        <source>  its SMBIOS UUID, its tags, a last line in its notes: whose it is</source>
        <translation>  il suo UUID SMBIOS, i suoi tag, un&apos;ultima riga nelle note: di chi è</translation>
    </message>
    <message>
        <source>“%1” is no VMID; Proxmox shows it before the VM&apos;s name</source>
        <translation>“%1” non è un VMID; Proxmox lo mostra prima del nome della VM</translation>
    </message>
    <message>
        <source>Adopt it? Type yes:</source>
        <translation>Adottarla? Scrivi yes:</translation>
    </message>
    <message>
        <source>in use by this castle</source>
        <translation>in uso in questo castello</translation>
    </message>
    <message>
        <source>No Talos image lies on the castle&apos;s storages; a deploy fetches what it needs.</source>
        <translation>Nessuna immagine di Talos si trova sugli storage del castello; un deploy scarica quel che serve.</translation>
    </message>
    <message>
        <source>Nothing to delete: no Talos image lies there that this castle does not use.</source>
        <translation>Niente da eliminare: non c&apos;è nessuna immagine di Talos che questo castello non usi.</translation>
    </message>
    <message>
        <source>Other castles that use one of these fetch it again when they need it.</source>
        <translation>Altri castelli che ne usano una la scaricano di nuovo quando serve.</translation>
    </message>
    <message>
        <source>Delete them? Type yes:</source>
        <translation>Eliminarle? Scrivi yes:</translation>
    </message>
    <message>
        <source>deleted: %1</source>
        <translation>eliminata: %1</translation>
    </message>
    <message>
        <source>  certificate %1
  signed by %2, valid until %3</source>
        <translation>  certificato %1
  firmato da %2, valido fino al %3</translation>
    </message>
    <message>
        <source>  made out for other names: %1</source>
        <translation>  intestato ad altri nomi: %1</translation>
    </message>
    <message numerus="yes">
        <source>  Proxmox VE %1, %n host(s), as %2</source>
        <translation>
            <numerusform>  Proxmox VE %1, %n host, come %2</numerusform>
            <numerusform>  Proxmox VE %1, %n host, come %2</numerusform>
        </translation>
    </message>
    <message>
        <source>A deploy has what it needs there.</source>
        <translation>Lì un deploy ha quello che gli serve.</translation>
    </message>
    <message>
        <source>“%1” names no token; write USER@REALM!NAME, like %2</source>
        <translation>“%1” non indica un token; scrivi UTENTE@REALM!NOME, come %2</translation>
    </message>
    <message>
        <source># for %1, as root on one of its hosts; the token&apos;s secret is printed once:</source>
        <translation># per %1, come root su uno dei suoi host; il segreto del token viene stampato una volta sola:</translation>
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
        <source>Brings a Proxmox server&apos;s hosts into the castle: certificate, token, rights, storages</source>
        <translation>Porta nel castello gli host di un server Proxmox: certificato, token, permessi, storage</translation>
    </message>
    <message>
        <source>Open &amp;in Proxmox</source>
        <translation>Apri &amp;in Proxmox</translation>
    </message>
    <message>
        <source>%1 cannot be written; the next preview has nothing to compare with</source>
        <translation>%1 non si può scrivere; la prossima anteprima non avrà nulla con cui fare il confronto</translation>
    </message>
    <message>
        <source>the lab does not run, and its secrets are gone with it: deploy to it first</source>
        <translation>il lab non è in esecuzione e i suoi segreti sono scomparsi con esso: fai prima un deploy</translation>
    </message>
    <message>
        <source>was done meanwhile</source>
        <translation>è stato fatto nel frattempo</translation>
    </message>
    <message>
        <source>%1 is destroyed: no VM, disk or other resource is left.</source>
        <translation>%1 è stato distrutto: non resta nessuna VM, nessun disco né altra risorsa.</translation>
    </message>
    <message>
        <source>The drawing and the images stay: you can deploy again.</source>
        <translation>Il disegno e le immagini restano: puoi rifare il deploy.</translation>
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
        <source>All steps are done, but verification failed.</source>
        <translation>Tutti i passi sono stati eseguiti, ma la verifica del risultato non è riuscita.</translation>
    </message>
    <message>
        <source>Plan again: the new plan says what is still to do.</source>
        <translation>Pianifica di nuovo: il nuovo piano dice che cosa resta da fare.</translation>
    </message>
    <message>
        <source>Review the new plan and run it: it shows what differs.</source>
        <translation>Controlla il nuovo piano ed eseguilo: mostra che cosa è diverso.</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) remain.</source>
        <translation>
            <numerusform>Resta %n passo.</numerusform>
            <numerusform>Restano %n passi.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) are done and stay done.</source>
        <translation>
            <numerusform>%n passo è stato eseguito e resta valido.</numerusform>
            <numerusform>%n passi sono stati eseguiti e restano validi.</numerusform>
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
        <source>Resume continues from here; Destroy removes what exists.</source>
        <translation>Riprendi prosegue da qui; Distruggi elimina ciò che esiste.</translation>
    </message>
    <message>
        <source>Resume continues from here.</source>
        <translation>Riprendi prosegue da qui.</translation>
    </message>
    <message>
        <source>Most likely: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation>Molto probabilmente: %1 %2</translation>
    </message>
    <message numerus="yes">
        <source>%n of them waited for what failed.</source>
        <translation>
            <numerusform>%n di essi attendeva ciò che è fallito.</numerusform>
            <numerusform>%n di essi attendevano ciò che è fallito.</numerusform>
        </translation>
    </message>
    <message>
        <source>Make sure the provider is reachable, then Retry: it continues from here.</source>
        <translation>Assicurati che il provider sia raggiungibile, poi Riprova: prosegue da qui.</translation>
    </message>
    <message>
        <source>Fix the cause, then Retry: it continues from here and repeats nothing.</source>
        <translation>Risolvi la causa, poi Riprova: prosegue da qui e non ripete nulla.</translation>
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
        <source>Retry starts a new lab. It is empty, so everything is created again.</source>
        <translation>Riprova avvia un nuovo lab. È vuoto, quindi tutto viene creato da capo.</translation>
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
        <source>Look at the new plan and start again.</source>
        <translation>Guarda il nuovo piano e ricomincia.</translation>
    </message>
    <message>
        <source>Nothing to destroy: nothing of %1 exists here.</source>
        <translation>Nulla da distruggere: qui non esiste nulla di %1.</translation>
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
        <source>%1 here, %2 on real hardware</source>
        <translation>%1 qui, %2 su hardware reale</translation>
    </message>
    <message>
        <source>Give the castle an identity</source>
        <comment>undo</comment>
        <translation>Assegna un&apos;identità al castello</translation>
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
        <source>“%1” holds an age identity, which is sent to no server; name the entry of a token. If you did not write this castle, do not trust it</source>
        <translation>“%1” contiene un&apos;identità age, che non viene inviata ad alcun server; indica la voce di un token. Se questo castello è stato scritto da altri, non fidarti</translation>
    </message>
    <message>
        <source>the Image Factory</source>
        <translation>l&apos;Image Factory</translation>
    </message>
    <message>
        <source>not Ready at this moment: %1. If that lasts, a deploy says what Talos knows of it</source>
        <translation>in questo momento non Ready: %1. Se persiste, un deploy dice che cosa ne sa Talos</translation>
    </message>
    <message>
        <source>with “cni: none” the deploy stops where the pod network is due, unless a patch brings one; with “cni: cilium” Castello installs it</source>
        <translation>con “cni: none” il deploy si ferma dove serve la rete dei pod, se nessuna patch ne porta una; con “cni: cilium” la installa Castello</translation>
    </message>
    <message>
        <source>No changes; a deploy would only wait for machines to be Ready.</source>
        <translation>Nessuna modifica; un deploy attenderebbe soltanto che le macchine siano Ready.</translation>
    </message>
    <message>
        <source>Take %1 or later.</source>
        <translation>Usa %1 o successiva.</translation>
    </message>
    <message>
        <source>%1 %2 runs, and it is upgraded one minor version at a time: %3. Write each, or its newest patch release, as versions.%4 and deploy</source>
        <translation>È in esecuzione %1 %2, che si aggiorna di una versione minor alla volta: %3. Scrivi ciascuna, o la sua patch più recente, in versions.%4 ed esegui il deploy</translation>
    </message>
    <message>
        <source>This is %1, written or by default, and it reaches to %2. %3 is free.</source>
        <translation>Questo è %1, scritto o predefinito, e arriva fino a %2. %3 è libera.</translation>
    </message>
    <message>
        <source>This is no age recipient; copy a whole one (age1…, age1pq1…), or an SSH public key (ssh-ed25519 …, ssh-rsa …) without commas</source>
        <translation>Questo non è un destinatario age; copiane uno intero (age1…, age1pq1…), o una chiave pubblica SSH (ssh-ed25519 …, ssh-rsa …) senza virgole</translation>
    </message>
    <message>
        <source>Talos refuses %1 beside the document %2, which replaces it</source>
        <translation>Talos rifiuta %1 accanto al documento %2, che lo sostituisce</translation>
    </message>
    <message>
        <source>Write it as a patch with “apiVersion: v1alpha1” and “kind: %1”, or keep an older versions.contract.</source>
        <translation>Scrivilo come patch con “apiVersion: v1alpha1” e “kind: %1”, o tieni un versions.contract precedente.</translation>
    </message>
    <message>
        <source>This patch mounts /var/lib/longhorn, which lies on the system disk; take that mount out unless replicas live there: the castle&apos;s Longhorn uses /var/mnt/longhorn</source>
        <translation>Questa patch monta /var/lib/longhorn, che sta sul disco di sistema; togli quel mount se non ci sono repliche: il Longhorn del castello usa /var/mnt/longhorn</translation>
    </message>
    <message>
        <source>This does not fit here; write it like %1</source>
        <translation>Questo valore non va bene qui; scrivilo come %1</translation>
    </message>
    <message>
        <source>This is no certificate; paste the PEM of the authority that signed the server&apos;s</source>
        <translation>Questo non è un certificato; incolla il PEM dell&apos;autorità che ha firmato quello del server</translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “registry”; “castello secret set registry” keeps USER:PASSWORD there</source>
        <translation>Qui va il nome di una voce dell&apos;archivio delle chiavi che cominci con “registry”; “castello secret set registry” vi conserva UTENTE:PASSWORD</translation>
    </message>
    <message>
        <source>The castle still needs the internet; write %1</source>
        <translation>Il castello ha ancora bisogno di internet; scrivi %1</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt is on the internet; take this component out</source>
        <translation>Let&apos;s Encrypt sta su internet; togli questo componente</translation>
    </message>
    <message>
        <source>Take one of these, or Talos %1. On a living castle upgrade Talos first.</source>
        <translation>Usa una di queste, oppure Talos %1. In un castello in funzione aggiorna prima Talos.</translation>
    </message>
    <message>
        <source>%1 %2 asks for Kubernetes v1.%3 or later; raise versions.kubernetes, or take an older %1</source>
        <translation>%1 %2 richiede Kubernetes v1.%3 o successivo; alza versions.kubernetes, o usa un %1 precedente</translation>
    </message>
    <message>
        <source>Talos&apos;s workloadIsolation is off on these machines, because Longhorn needs the host&apos;s iscsid</source>
        <translation>Su queste macchine il workloadIsolation di Talos è disattivato, perché Longhorn entra nell&apos;iscsid dell&apos;host</translation>
    </message>
    <message>
        <source>Longhorn is untested with this contract; v1.13 is the safe choice.</source>
        <translation>Longhorn non è stato provato con questo contratto; la scelta sicura è v1.13.</translation>
    </message>
    <message>
        <source>“%1” is no login of a registry; keep USER:PASSWORD there</source>
        <translation>“%1” non contiene le credenziali di un registry; salva lì UTENTE:PASSWORD</translation>
    </message>
    <message>
        <source>Talos to be in its stage “running”</source>
        <translation>in attesa che Talos sia nella fase “running”</translation>
    </message>
    <message>
        <source>the machine is in maintenance mode again: its installation failed, or it was restarted meanwhile. See that it can pull its installer image, and deploy again</source>
        <translation>la macchina è di nuovo in modalità di manutenzione: l&apos;installazione è fallita, o è stata riavviata nel frattempo. Verifica che possa scaricare l&apos;immagine dell&apos;installer e ripeti il deploy</translation>
    </message>
    <message>
        <source>Talos to run from its disk</source>
        <translation>in attesa che Talos parta dal suo disco</translation>
    </message>
    <message>
        <source>Deleting takes Datastore.Allocate, which lets a token delete anything on %1, so Castello asks for it nowhere. As root on %2 run: pvesm free %3</source>
        <translation>Per eliminare serve Datastore.Allocate, con cui un token può eliminare tutto su %1: perciò Castello non lo chiede. Come root su %2 esegui: pvesm free %3</translation>
    </message>
    <message>
        <source>“%1” is not the file that %2 needs; fetch %3</source>
        <translation>“%1” non è il file che serve a %2; scarica %3</translation>
    </message>
    <message>
        <source>if it is a VNet, SDN.Use on /sdn/zones/ZONE/%1 is missing; Datacenter, SDN, VNets shows its ZONE</source>
        <translation>se è una VNet, manca SDN.Use su /sdn/zones/ZONE/%1; Datacenter, SDN, VNets ne mostra la ZONE</translation>
    </message>
    <message>
        <source>%1 does not let the token set these tags: %2</source>
        <translation>%1 non permette al token di impostare questi tag: %2</translation>
    </message>
    <message>
        <source>under Datacenter, Options, set User Tag Access to “free”, or to “list” with these among its Predefined Tags; none of them may be among the Registered Tags</source>
        <translation>in Datacenter, Options imposta User Tag Access su “free”, o su “list” con questi tra i Predefined Tags; nessuno deve stare tra i Registered Tags</translation>
    </message>
    <message>
        <source>post-quantum keys need OpenSSL 3.5 or later; use Castello&apos;s portable archive, which brings it</source>
        <translation>le chiavi post-quantistiche richiedono OpenSSL 3.5 o successivo; usa l&apos;archivio portabile di Castello, che lo contiene</translation>
    </message>
    <message>
        <source>this is no whole private key in OpenSSH&apos;s form; “ssh-keygen -p -f FILE” writes that form</source>
        <translation>questa non è una chiave privata intera nel formato di OpenSSH; “ssh-keygen -p -f FILE” scrive quel formato</translation>
    </message>
    <message>
        <source>age does not take this SSH key; give a whole one of type ssh-ed25519, or ssh-rsa with 2048 bits or more</source>
        <translation>age non accetta questa chiave SSH; indicane una intera di tipo ssh-ed25519, o ssh-rsa con almeno 2048 bit</translation>
    </message>
    <message>
        <source>the SSH key has a passphrase; give one without, or make an age identity with “castello identity new”</source>
        <translation>la chiave SSH ha una passphrase; indicane una senza, o crea un&apos;identità age con “castello identity new”</translation>
    </message>
    <message>
        <source>show, then write a redacted archive for a bug report</source>
        <translation>mostra, poi scrive un archivio senza segreti per segnalare un bug</translation>
    </message>
    <message>
        <source>upload the Talos image from a file; without IMAGE, say which to fetch</source>
        <translation>carica l&apos;immagine di Talos da un file; senza IMAGE dice quale scaricare</translation>
    </message>
    <message>
        <source>nothing was stored</source>
        <translation>non è stato salvato nulla</translation>
    </message>
    <message>
        <source>%1 is there already; name another file with --out</source>
        <translation>%1 esiste già; indica un altro file con --out</translation>
    </message>
    <message>
        <source>That is the whole report. What looks like a secret was taken out; names and addresses of your machines and servers were not. It is sent nowhere.</source>
        <translation>Questo è tutto il rapporto. Ciò che sembra un segreto è stato tolto; nomi e indirizzi di macchine e server no. Non viene inviato a nessuno.</translation>
    </message>
    <message>
        <source>Write it? Type yes:</source>
        <translation>Scriverlo? Digita yes:</translation>
    </message>
    <message>
        <source>The report is %1.</source>
        <translation>Il rapporto è %1.</translation>
    </message>
    <message>
        <source>%1 needs %2</source>
        <translation>A %1 serve %2</translation>
    </message>
    <message>
        <source>  sending %1 as %2</source>
        <translation>  invio di %1 come %2</translation>
    </message>
    <message>
        <source>No image is missing.</source>
        <translation>Non manca nessuna immagine.</translation>
    </message>
    <message>
        <source>%1 has no TLS; write https://, or take its authority out</source>
        <translation>%1 non ha TLS; scrivi https://, o togline l’autorità</translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 is not in the repository</source>
        <translation>La build di %1 non riesce: %2 non è nel repository</translation>
    </message>
    <message>
        <source>Put it back, or take out what names it.</source>
        <translation>Rimettilo, oppure togli ciò che vi fa riferimento.</translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 leads back to itself</source>
        <translation>La build di %1 non riesce: %2 rimanda a sé stesso</translation>
    </message>
    <message>
        <source>Take this entry out.</source>
        <translation>Togli questa voce.</translation>
    </message>
    <message>
        <source>%1 cannot be built: a file is no YAML</source>
        <translation>La build di %1 non riesce: un file non è YAML</translation>
    </message>
    <message>
        <source>%1 has an encrypted file and no spec.decryption</source>
        <translation>%1 ha un file cifrato e nessuna spec.decryption</translation>
    </message>
    <message>
        <source>Give it the provider sops and the Secret with the key, or start kustomize-controller with --sops-age-secret.</source>
        <translation>Dalle il provider sops e il Secret con la chiave, oppure avvia kustomize-controller con --sops-age-secret.</translation>
    </message>
    <message>
        <source>%1 applies %2 before %3, which defines that kind, can be installed; a new cluster stops here unless something else installs the definitions</source>
        <translation>%1 applica %2 prima che %3, che definisce quel tipo, possa essere installato; un nuovo cluster si ferma qui, a meno che qualcos’altro installi le definizioni</translation>
    </message>
    <message>
        <source>Move it into another Kustomization, which depends on %1.</source>
        <translation>Spostalo in un’altra Kustomization, che dipenda da %1.</translation>
    </message>
    <message>
        <source>%1 applies %2 while the webhook of %3 may not answer yet</source>
        <translation>%1 applica %2 mentre il webhook di %3 potrebbe non rispondere ancora</translation>
    </message>
    <message>
        <source>%1 applies %2 while %3 may not have defined that kind yet</source>
        <translation>%1 applica %2 mentre %3 potrebbe non avere ancora definito quel tipo</translation>
    </message>
    <message>
        <source>%1 is Ready before its release is; give it “wait: true”.</source>
        <translation>%1 è Ready prima della sua release; dalle “wait: true”.</translation>
    </message>
    <message>
        <source>%1 applies %2 without waiting for %3, which defines that kind; on a new cluster it fails until it is retried</source>
        <translation>%1 applica %2 senza attendere %3, che definisce quel tipo; su un nuovo cluster fallisce finché non viene ritentata</translation>
    </message>
    <message>
        <source>Add %1 to its dependsOn.</source>
        <translation>Aggiungi %1 al suo dependsOn.</translation>
    </message>
    <message>
        <source>%1 waits for %2, which is not in the repository</source>
        <translation>%1 attende %2, che non è nel repository</translation>
    </message>
    <message>
        <source>Put that back, or take it out of dependsOn.</source>
        <translation>Rimettilo, oppure toglilo da dependsOn.</translation>
    </message>
    <message>
        <source>These wait for each other for ever: %1</source>
        <translation>Queste si attendono a vicenda per sempre: %1</translation>
    </message>
    <message>
        <source>Take one dependsOn out. With “wait: true” a Kustomization also waits for those that it applies.</source>
        <translation>Togli un dependsOn. Con “wait: true” una Kustomization attende anche quelle che applica.</translation>
    </message>
    <message>
        <source>The same holds for: %1.</source>
        <translation>Lo stesso vale per: %1.</translation>
    </message>
    <message>
        <source>%1 waits for %2, and seems to use nothing of it</source>
        <translation>%1 attende %2, e sembra non usarne nulla</translation>
    </message>
    <message>
        <source>Without that dependsOn, %1 answers about %2 s sooner.</source>
        <translation>Senza quel dependsOn, %1 risponde circa %2 s prima.</translation>
    </message>
    <message>
        <source>Rename chart %1 to %2</source>
        <comment>undo</comment>
        <translation>Rinomina il chart %1 in %2</translation>
    </message>
    <message>
        <source>manifests get comments that lead editors to their schemas</source>
        <translation>i manifest ricevono commenti che portano gli editor ai loro schemi</translation>
    </message>
    <message>
        <source>%1 is for Renovate, should you let it in; versions that it raises are taken over into the castle</source>
        <translation>%1 serve a Renovate, se decidi di usarlo; le versioni che aggiorna vengono riprese nel castello</translation>
    </message>
    <message>
        <source>gotk-components.yaml names its controllers, so that Renovate keeps them all</source>
        <translation>gotk-components.yaml nomina i suoi controller, così Renovate li mantiene tutti</translation>
    </message>
    <message>
        <source>your own apps wait for storage and ingress only, and Flux no longer prunes their claims, namespaces and definitions: delete those with kubectl</source>
        <translation>le tue applicazioni attendono solo storage e ingress, e Flux non ne rimuove più claim, namespace e definizioni: eliminali con kubectl</translation>
    </message>
    <message>
        <source>chart indexes are read every hour, so that new versions are found</source>
        <translation>gli indici dei chart vengono letti ogni ora, così si trovano le nuove versioni</translation>
    </message>
    <message>
        <source>releases are ready only once their LoadBalancer addresses are assigned</source>
        <translation>le release sono pronte solo quando i loro indirizzi LoadBalancer sono assegnati</translation>
    </message>
    <message>
        <source>Traefik is rolled out anew: it redirects to HTTPS only with cert-manager, and permanently only with production certificates</source>
        <translation>viene rifatto il rollout di Traefik: reindirizza a HTTPS solo con cert-manager, e in modo permanente solo con certificati di produzione</translation>
    </message>
    <message>
        <source>cert-manager is rolled out anew: it checks DNS challenges at public resolvers, not at your router</source>
        <translation>viene rifatto il rollout di cert-manager: verifica le challenge DNS su resolver pubblici, non sul tuo router</translation>
    </message>
    <message>
        <source>Cilium&apos;s agents are rolled out once: they get SYSLOG, also in the control planes&apos; configs, and a source that spares new clusters such a restart</source>
        <translation>viene rifatto una volta il rollout degli agent di Cilium: ricevono SYSLOG, anche nelle configurazioni dei control plane, e una sorgente che risparmia questo riavvio ai nuovi cluster</translation>
    </message>
    <message>
        <source>%1 went from %2 to %3 in the workloads repository; the castle&apos;s file takes that over</source>
        <translation>%1 è passata da %2 a %3 nel repository dei workload; il file del castello la riprende</translation>
    </message>
    <message>
        <source>%1 was changed in the workloads repository, to %2, and in the castle; the castle&apos;s %3 replaces it</source>
        <translation>%1 è stata cambiata nel repository dei workload, in %2, e nel castello; la %3 del castello la sostituisce</translation>
    </message>
    <message>
        <source>Longhorn %1 has no API v1beta1, and its upgrade would stop at definitions that still have it (longhorn/longhorn#12812). First move their stored versions to v1beta2, as the important notes of Longhorn 1.10 say, and set spec.conversion of each to {strategy: None}; then deploy again</source>
        <translation>Longhorn %1 non ha l’API v1beta1, e il suo aggiornamento si fermerebbe alle definizioni che l’hanno ancora (longhorn/longhorn#12812). Prima porta le loro versioni memorizzate a v1beta2, come dicono le note importanti di Longhorn 1.10, e imposta spec.conversion di ciascuna a {strategy: None}; poi ripeti il deploy</translation>
    </message>
    <message>
        <source>Gateway API has its definitions, and no Gateway: the castle has no ingress</source>
        <translation>Gateway API ha le sue definizioni, e nessun Gateway: il castello non ha un ingress</translation>
    </message>
    <message>
        <source>Traefik redirects to HTTPS, where the Gateway has no listener; write the names of your routes as its hosts</source>
        <translation>Traefik reindirizza a HTTPS, dove il Gateway non ha un listener; scrivi i nomi delle tue route come suoi hosts</translation>
    </message>
    <message>
        <source>The Gateway&apos;s hosts get no certificate: the castle has no cert-manager</source>
        <translation>Gli hosts del Gateway non ricevono un certificato: il castello non ha cert-manager</translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt certifies %1 by DNS only; write each name, or set components.certManager.challenge</source>
        <translation>Let’s Encrypt certifica %1 solo via DNS; scrivi ogni nome, oppure imposta components.certManager.challenge</translation>
    </message>
    <message>
        <source>Browsers will warn of %1: its certificate is one of Let&apos;s Encrypt&apos;s staging</source>
        <translation>I browser mostreranno un avviso per %1: il suo certificato viene dallo staging di Let’s Encrypt</translation>
    </message>
    <message>
        <source>Once that one has come, write production.</source>
        <translation>Quando quello è arrivato, scrivi production.</translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a release and its namespace</source>
        <translation>“%1” non può essere il nome di una release e del suo namespace</translation>
    </message>
    <message>
        <source>Write up to %1 small letters, digits and dashes.</source>
        <translation>Scrivi fino a %1 lettere minuscole, cifre e trattini.</translation>
    </message>
    <message>
        <source>“%1” is the name of a component; take that, or give the chart another name</source>
        <translation>“%1” è il nome di un componente; usa quello, oppure dai al chart un altro nome</translation>
    </message>
    <message>
        <source>Give the chart a namespace of its own, or kube-system.</source>
        <translation>Dai al chart un namespace tutto suo, oppure kube-system.</translation>
    </message>
    <message>
        <source>This is no address of a chart; write https:// of its Helm repository, or oci:// of the chart itself, without a login</source>
        <translation>Questo non è l’indirizzo di un chart; scrivi https:// del suo repository Helm, oppure oci:// del chart stesso, senza credenziali</translation>
    </message>
    <message>
        <source>“%1” is no name of a chart; write it without its repository</source>
        <translation>“%1” non è il nome di un chart; scrivilo senza il suo repository</translation>
    </message>
    <message>
        <source>The castle has no “%1” to wait for; there are: %2</source>
        <translation>Il castello non ha un “%1” da attendere; ci sono: %2</translation>
    </message>
    <message>
        <source>%1 waits for charts that wait for each other; take one “after” out</source>
        <translation>%1 attende chart che si attendono a vicenda; togli un “after”</translation>
    </message>
    <message>
        <source>These values look like secrets, and go into Git in clear: %1</source>
        <translation>Questi valori sembrano segreti, e finiscono in Git in chiaro: %1</translation>
    </message>
    <message>
        <source>Keep them in an encrypted Secret below apps/, and name that in the values.</source>
        <translation>Conservali in un Secret cifrato sotto apps/, e fai riferimento a quello nei valori.</translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “alerts”; “castello secret set alerts” keeps the webhook&apos;s address there</source>
        <translation>Qui va una voce dell’archivio delle chiavi che comincia con “alerts”; “castello secret set alerts” vi conserva l’indirizzo del webhook</translation>
    </message>
    <message>
        <source>Prometheus cannot work in so little; write 1GiB or more</source>
        <translation>Prometheus non può funzionare con così poco spazio; scrivi 1GiB o più</translation>
    </message>
    <message>
        <source>Flux&apos;s own manifest could not be fetched: %1. Generate again later, or let “flux bootstrap” write %2.</source>
        <translation>Non è stato possibile scaricare il manifest di Flux: %1. Genera di nuovo più tardi, oppure lascia che “flux bootstrap” scriva %2.</translation>
    </message>
    <message>
        <source>alerts need the address of their webhook, and %1 has no “%2”; %3</source>
        <translation>gli avvisi richiedono l’indirizzo del loro webhook, e %1 non ha “%2”; %3</translation>
    </message>
    <message>
        <source>“%1” is no address of a webhook; keep its https://… there</source>
        <translation>“%1” non è l’indirizzo di un webhook; conservavi il suo https://…</translation>
    </message>
    <message>
        <source>%1 of %2 was changed meanwhile; deploy again</source>
        <translation>%1 di %2 è stata cambiata nel frattempo; ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 needs %2, which somebody took out of the workloads repository; put it back, or take it out of dependsOn there</source>
        <translation>%1 richiede %2, che qualcuno ha tolto dal repository dei workload; rimettila, oppure toglila lì da dependsOn</translation>
    </message>
    <message>
        <source>%1 has them</source>
        <translation>%1 le contiene</translation>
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
    <message numerus="yes">
        <source>up about %n min after Flux</source>
        <translation>
            <numerusform>pronta circa %n min dopo Flux</numerusform>
            <numerusform>pronta circa %n min dopo Flux</numerusform>
        </translation>
    </message>
    <message>
        <source>find cycles, races and needless waits in a castle&apos;s workloads repository, or in any Flux repository in FOLDER, and tell when each application will answer; PATH is one cluster&apos;s folder in it. The exit code is 2 with errors or warnings</source>
        <translation>trova cicli, race condition e attese inutili nel repository dei workload di un castello, o in qualsiasi repository Flux in FOLDER, e dice quando risponderà ogni applicazione; PATH è la cartella di un cluster al suo interno. Il codice di uscita è 2 con errori o avvisi</translation>
    </message>
    <message>
        <source>Nothing found.</source>
        <translation>Nulla da segnalare.</translation>
    </message>
    <message>
        <source>On a new cluster, estimated time from Flux&apos;s start until these answer:</source>
        <translation>Su un nuovo cluster, tempo stimato dall’avvio di Flux alla risposta:</translation>
    </message>
    <message>
        <source>%1, after %2</source>
        <translation>%1, dopo %2</translation>
    </message>
    <message>
        <source>%1 holds no Kustomization of Flux; name the top of a Flux repository</source>
        <translation>%1 non contiene Kustomization di Flux; indica la radice di un repository Flux</translation>
    </message>
    <message>
        <source>the repository has no folder %1; name one from its top, or none</source>
        <translation>il repository non ha la cartella %1; indicane una dalla sua radice, o nessuna</translation>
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
        <source>Not read (another source, or a variable in the path): %1</source>
        <translation>Non lette (un’altra sorgente, o una variabile nel percorso): %1</translation>
    </message>
    <message>
        <source>  missing, since Flux does not apply it: %1. Deploy, or put back what was taken out of the workloads repository</source>
        <translation>  manca, perché Flux non lo applica: %1. Fai il deploy, oppure rimetti ciò che è stato tolto dal repository dei workload</translation>
    </message>
    <message>
        <source>Its release on the cluster, and its namespace unless another is given. Under a new name it is installed anew, and does not see what the old one stored.</source>
        <translation>La sua release sul cluster, e il suo namespace se non ne è indicato un altro. Con un nuovo nome viene installato da capo, e non vede ciò che il vecchio ha salvato.</translation>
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
        <source>Longhorn checks an upgrade before it begins</source>
        <translation>Longhorn verifica un aggiornamento prima di cominciarlo</translation>
    </message>
    <message>
        <source>Longhorn reserves 10 % of new disks instead of 30 %, and fills disks to 90 %</source>
        <translation>Longhorn riserva il 10 % dei nuovi dischi invece del 30 %, e riempie i dischi fino al 90 %</translation>
    </message>
    <message>
        <source>%1 %2 runs, and cannot be downgraded to %3, which the workloads repository has in the place of %4; revert that there</source>
        <translation>È in esecuzione %1 %2, che non può tornare a %3, scritta nel repository dei workload al posto di %4; annulla lì quella modifica</translation>
    </message>
    <message>
        <source>%1 %2 runs, and cannot be downgraded to %3; write %2 as %4</source>
        <translation>È in esecuzione %1 %2, che non può tornare a %3; scrivi %2 come %4</translation>
    </message>
    <message>
        <source>these are under HA, so that the HA manager is asked to stop and start them: %1</source>
        <translation>queste sono sotto HA, perciò è l’HA manager a fermarle e avviarle: %1</translation>
    </message>
    <message>
        <source>The virtual address is in “%1”, where %2 has no card to hold it; take an address of one of its networks</source>
        <translation>L’indirizzo virtuale è in “%1”, dove %2 non ha una scheda per tenerlo; prendi un indirizzo di una delle sue reti</translation>
    </message>
    <message>
        <source>Flux deletes the claims of your own apps, with their data, when their lines go from Git</source>
        <translation>Flux elimina i claim delle tue applicazioni, con i loro dati, quando le loro righe spariscono da Git</translation>
    </message>
    <message>
        <source>%1 has the unused disk %2, which keeps its room until you remove it under Hardware, or the machine goes</source>
        <translation>%1 ha il disco inutilizzato %2, che occupa spazio finché non lo rimuovi sotto Hardware, o la macchina sparisce</translation>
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
        <source>This line is Markdown&apos;s fence around code; remove it, and the one at the end</source>
        <translation>Questa riga è il delimitatore di codice di Markdown; toglila, insieme a quella in fondo</translation>
    </message>
    <message>
        <source>This is a no-break space, as web pages have them; YAML wants a plain one</source>
        <translation>Questo è uno spazio unificatore, come nelle pagine web; YAML ne vuole uno normale</translation>
    </message>
    <message>
        <source>line %1 of the SOPS file is not YAML</source>
        <translation>la riga %1 del file SOPS non è YAML</translation>
    </message>
    <message>
        <source>this is no talosconfig whose current context has ca, crt and key</source>
        <translation>questo non è un talosconfig il cui contesto corrente abbia ca, crt e key</translation>
    </message>
    <message>
        <source>the talosconfig names no machine; add one with “talosctl config endpoint”</source>
        <translation>il talosconfig non indica nessuna macchina; aggiungine una con “talosctl config endpoint”</translation>
    </message>
    <message>
        <source>only the role os:admin may read a machine&apos;s config; take a talosconfig that has it</source>
        <translation>solo il ruolo os:admin può leggere la configurazione di una macchina; prendi un talosconfig che lo abbia</translation>
    </message>
    <message>
        <source>it has no address</source>
        <translation>non ha un indirizzo</translation>
    </message>
    <message>
        <source>does not answer, and what it would tell is missing: %1</source>
        <translation>non risponde, e manca ciò che direbbe: %1</translation>
    </message>
    <message>
        <source>The import was stopped</source>
        <translation>L’importazione è stata fermata</translation>
    </message>
    <message>
        <source>discovery is off, so only the machines that the talosconfig names are known; add the others with “talosctl config node”</source>
        <translation>la discovery è disattivata, quindi sono note solo le macchine indicate dal talosconfig; aggiungi le altre con “talosctl config node”</translation>
    </message>
    <message>
        <source>ask the machines that this talosconfig leads to; nothing is changed there</source>
        <translation>interroga le macchine a cui porta questo talosconfig; lì non cambia nulla</translation>
    </message>
    <message>
        <source>make a castle of a living cluster, or of its files or folder: machine configs, talhelper, topf, Terraform</source>
        <translation>crea un castello da un cluster in funzione, o dai suoi file o dalla sua cartella: configurazioni delle macchine, talhelper, topf, Terraform</translation>
    </message>
    <message>
        <source>take over the secrets of a cluster that lives: of its machines, a secrets.yaml, a control plane&apos;s config or a Terraform state, also encrypted by SOPS; - is standard input</source>
        <translation>importa i segreti di un cluster in funzione: dalle sue macchine, da un secrets.yaml, dalla configurazione di un control plane o da uno state di Terraform, anche cifrati con SOPS; - è lo standard input</translation>
    </message>
    <message>
        <source>name the files or the folder of a cluster, or a talosconfig with --from-cluster</source>
        <translation>indica i file o la cartella di un cluster, oppure un talosconfig con --from-cluster</translation>
    </message>
    <message>
        <source>Before a deploy, look at what was assumed and left out.</source>
        <translation>Prima di un deploy, controlla ciò che è stato ipotizzato e tralasciato.</translation>
    </message>
    <message>
        <source>name either the file with the secrets, or a talosconfig with --from-cluster</source>
        <translation>indica il file con i segreti oppure un talosconfig con --from-cluster, non entrambi</translation>
    </message>
    <message>
        <source>The castle has the cluster&apos;s secrets now, encrypted, in %1.</source>
        <translation>Ora il castello ha i segreti del cluster, cifrati, in %1.</translation>
    </message>
    <message>
        <source>They are in clear in %1: keep it where nobody else reads it.</source>
        <translation>Sono in chiaro in %1: tienilo dove nessun altro lo legge.</translation>
    </message>
    <message numerus="yes">
        <source>%n more, which --json names</source>
        <translation>
            <numerusform>%n altro, che --json elenca</numerusform>
            <numerusform>altri %n, che --json elenca</numerusform>
        </translation>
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
        <source>Without a pod until one starts elsewhere: %1.</source>
        <translation>Senza pod finché non ne parte uno altrove: %1.</translation>
    </message>
    <message>
        <source>With fewer replicas: %1.</source>
        <translation>Con meno repliche: %1.</translation>
    </message>
    <message>
        <source>What ran there is not known.</source>
        <translation>Non si sa che cosa vi girasse.</translation>
    </message>
    <message>
        <source>No application has a pod there.</source>
        <translation>Nessuna applicazione ha un pod lì.</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 e altri %2</translation>
    </message>
    <message>
        <source>Needs attention no longer.</source>
        <translation>Non richiede più attenzione.</translation>
    </message>
    <message>
        <source>Changes in Git are not applied through it; what is running stays up.</source>
        <translation>Le modifiche in Git non raggiungono il cluster per questa via; ciò che gira continua.</translation>
    </message>
    <message>
        <source>Somebody suspended it.</source>
        <translation>Qualcuno l&apos;ha sospeso.</translation>
    </message>
    <message>
        <source>Flux cannot reconcile it.</source>
        <translation>Flux non riesce a riconciliarlo.</translation>
    </message>
    <message>
        <source>See that its names lead to the castle, or that the DNS token is valid; its events say what was refused.</source>
        <translation>Verifica che i suoi nomi portino al castello, o che il token DNS sia valido; i suoi eventi dicono che cosa è stato rifiutato.</translation>
    </message>
    <message>
        <source>Browsers and programs refuse %1.</source>
        <translation>Browser e programmi rifiutano %1.</translation>
    </message>
    <message>
        <source>The certificate has expired: it could not be renewed.</source>
        <translation>Il certificato è scaduto: non è stato possibile rinnovarlo.</translation>
    </message>
    <message>
        <source>Its renewal has been due for more than a day.</source>
        <translation>Il rinnovo è in ritardo da più di un giorno.</translation>
    </message>
    <message numerus="yes">
        <source>It expires in %n day(s).</source>
        <translation>
            <numerusform>Scade tra %n giorno.</numerusform>
            <numerusform>Scade tra %n giorni.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>resta %n giorno</numerusform>
            <numerusform>restano %n giorni</numerusform>
        </translation>
    </message>
    <message>
        <source>No certificate is issued.</source>
        <translation>Non viene emesso alcun certificato.</translation>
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
        <source>Claim</source>
        <comment>health</comment>
        <translation>Claim</translation>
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
        <source>Nothing of this castle is deployed.</source>
        <translation>Di questo castello non esiste ancora nulla.</translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention, first: %1 %2 (%3).</source>
        <translation>
            <numerusform>%n elemento richiede attenzione: %1 %2 (%3).</numerusform>
            <numerusform>%n elementi richiedono attenzione, per primo: %1 %2 (%3).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Nothing needs attention; %n thing(s) are progressing.</source>
        <translation>
            <numerusform>Nulla richiede attenzione; %n elemento è in corso.</numerusform>
            <numerusform>Nulla richiede attenzione; %n elementi sono in corso.</numerusform>
        </translation>
    </message>
    <message>
        <source>Everything is healthy.</source>
        <translation>È tutto sano.</translation>
    </message>
    <message>
        <source>Everything has been healthy for %1.</source>
        <translation>È tutto sano da %1.</translation>
    </message>
    <message>
        <source>Its server has lost its power or its network, or this computer has no way there.</source>
        <translation>Il suo server ha perso la corrente o la rete, oppure questo computer non lo raggiunge.</translation>
    </message>
    <message>
        <source>See that the server is on, and that this computer is on its network.</source>
        <translation>Verifica che il server sia acceso, e che questo computer sia nella sua rete.</translation>
    </message>
    <message>
        <source>Its server answers, and does not tell what is there.</source>
        <translation>Il suo server risponde, ma non dice che cosa c&apos;è.</translation>
    </message>
    <message>
        <source>Its hosts and VMs are not seen, and nothing can be deployed there.</source>
        <translation>I suoi host e le sue VM non si vedono, e lì non si può fare alcun deploy.</translation>
    </message>
    <message>
        <source>The host has lost its power or its network.</source>
        <translation>L&apos;host ha perso la corrente o la rete.</translation>
    </message>
    <message>
        <source>Switch it on, or look at its cables; the VMs start with it.</source>
        <translation>Accendilo, o controlla i cavi; le VM partono con esso.</translation>
    </message>
    <message>
        <source>Down with it: %1.</source>
        <translation>Ferme con esso: %1.</translation>
    </message>
    <message>
        <source>Its provider reports no status.</source>
        <translation>Il suo provider non ne comunica lo stato.</translation>
    </message>
    <message>
        <source>Fix the provider first.</source>
        <translation>Sistema prima il provider.</translation>
    </message>
    <message>
        <source>Its machines stay up.</source>
        <translation>Le sue macchine continuano a girare.</translation>
    </message>
    <message>
        <source>The host is cut off from the other hosts.</source>
        <translation>L&apos;host è isolato dagli altri host.</translation>
    </message>
    <message>
        <source>See that the hosts reach each other again.</source>
        <translation>Fa&apos; in modo che gli host si raggiungano di nuovo.</translation>
    </message>
    <message>
        <source>Its machines stay up, but their VMs cannot be changed.</source>
        <translation>Le sue macchine continuano a girare, ma le loro VM non si possono modificare.</translation>
    </message>
    <message>
        <source>%1 does not run as it should.</source>
        <translation>%1 non funziona come dovrebbe.</translation>
    </message>
    <message>
        <source>Its log says why; the kernel&apos;s log says what it waits for.</source>
        <translation>Il suo log dice perché; il log del kernel dice che cosa aspetta.</translation>
    </message>
    <message>
        <source>Its host %1 is offline.</source>
        <translation>Il suo host %1 è offline.</translation>
    </message>
    <message>
        <source>Bring the host back.</source>
        <translation>Rimetti in funzione l&apos;host.</translation>
    </message>
    <message>
        <source>Its VM was deleted, or is no longer marked as the castle&apos;s.</source>
        <translation>La sua VM è stata eliminata, o non è più contrassegnata come del castello.</translation>
    </message>
    <message>
        <source>Look at the plan: a deploy makes it anew, or says what is in the way.</source>
        <translation>Guarda il piano: un deploy la ricrea, o dice che cosa lo impedisce.</translation>
    </message>
    <message>
        <source>Neither the machine nor its provider answers.</source>
        <translation>Non rispondono né la macchina né il suo provider.</translation>
    </message>
    <message>
        <source>The VM runs, and Talos does not answer: it starts, hangs, or has lost its network.</source>
        <translation>La VM gira, ma Talos non risponde: si sta avviando, è bloccato o ha perso la rete.</translation>
    </message>
    <message>
        <source>Open its console; if it hangs, restart it.</source>
        <translation>Apri la sua console; se è bloccata, riavviala.</translation>
    </message>
    <message>
        <source>Its kubelet does not reach the Kubernetes API, or the network of the pods is not up.</source>
        <translation>Il suo kubelet non raggiunge l&apos;API di Kubernetes, o la rete dei pod non è attiva.</translation>
    </message>
    <message>
        <source>The kubelet&apos;s log says which; right after a start, wait a minute.</source>
        <translation>Il log del kubelet dice quale dei due; subito dopo un avvio, aspetta un minuto.</translation>
    </message>
    <message>
        <source>Its memory is nearly used up.</source>
        <translation>La sua memoria è quasi esaurita.</translation>
    </message>
    <message>
        <source>The kubelet evicts pods, and no new ones are scheduled there.</source>
        <translation>Il kubelet fa l&apos;eviction dei pod, e lì non ne vengono schedulati di nuovi.</translation>
    </message>
    <message>
        <source>Kubernetes has it as Ready, and its Talos API does not answer this computer.</source>
        <translation>Per Kubernetes è Ready, ma la sua API Talos non risponde a questo computer.</translation>
    </message>
    <message>
        <source>Let this computer reach its port 50000; if it has just hung, open its console.</source>
        <translation>Fa&apos; che questo computer raggiunga la sua porta 50000; se si è appena bloccata, apri la console.</translation>
    </message>
    <message>
        <source>Its services and logs are not seen, and its config cannot be changed.</source>
        <translation>I suoi servizi e log non si vedono, e la sua configurazione non si può modificare.</translation>
    </message>
    <message>
        <source>Talos runs, and Kubernetes has no node of this name.</source>
        <translation>Talos gira, ma Kubernetes non ha un nodo con questo nome.</translation>
    </message>
    <message>
        <source>Wait if it has just started; else the kubelet&apos;s log says why, and a restart registers it anew.</source>
        <translation>Aspetta se è appena partita; altrimenti il log del kubelet dice perché, e un riavvio la registra di nuovo.</translation>
    </message>
    <message>
        <source>No pod is scheduled there.</source>
        <translation>Lì non viene schedulato alcun pod.</translation>
    </message>
    <message>
        <source>It was cordoned.</source>
        <translation>È stata messa in cordon.</translation>
    </message>
    <message>
        <source>Uncordon it when the work on it is done.</source>
        <translation>Togli il cordon quando i lavori sono finiti.</translation>
    </message>
    <message>
        <source>Nothing runs on it; see its host for what that means.</source>
        <translation>Non vi gira nulla; vedi il suo host per le conseguenze.</translation>
    </message>
    <message>
        <source>etcd lacks this member&apos;s vote.</source>
        <translation>A etcd manca il voto di questo membro.</translation>
    </message>
    <message>
        <source>No pod starts on %1.</source>
        <translation>Su %1 non parte alcun pod.</translation>
    </message>
    <message>
        <source>Longhorn cannot attach volumes on %1.</source>
        <translation>Longhorn non può collegare volumi su %1.</translation>
    </message>
    <message>
        <source>%1 does without it.</source>
        <translation>%1 ne fa a meno.</translation>
    </message>
    <message>
        <source>etcd does not answer on %1.</source>
        <translation>etcd non risponde su %1.</translation>
    </message>
    <message>
        <source>Bring that control plane back before another one is restarted.</source>
        <translation>Rimetti in funzione quel control plane prima di riavviarne un altro.</translation>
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
        <source>No API server runs, or the endpoint does not lead to one from here.</source>
        <translation>Non gira alcun API server, o da qui l&apos;endpoint non porta a nessuno di essi.</translation>
    </message>
    <message>
        <source>The log of kube-apiserver on a control plane says which.</source>
        <translation>Il log di kube-apiserver su un control plane dice quale dei due.</translation>
    </message>
    <message>
        <source>No pod is started or moved. Workloads, volumes and Flux are not seen.</source>
        <translation>Nessun pod viene avviato o spostato. Workload, volumi e Flux non si vedono.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.</source>
        <translation>etcd ha %1 voti su %2 e non ha il quorum: l&apos;API di Kubernetes non è disponibile.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds, and is lost with one more.</source>
        <translation>etcd ha %1 voti su %2: il quorum regge, ma si perde con un altro guasto.</translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds.</source>
        <translation>etcd ha %1 voti su %2: il quorum regge.</translation>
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
        <source>Delete snapshots or VMs there, or enlarge the storage.</source>
        <translation>Elimina lì snapshot o VM, o ingrandisci lo storage.</translation>
    </message>
    <message>
        <source>On thin storage, every VM there stalls once it is full.</source>
        <translation>Su uno storage thin, ogni VM si blocca quando è pieno.</translation>
    </message>
    <message>
        <source>The system disk is full of images, logs or files of pods.</source>
        <translation>Il disco di sistema è pieno di immagini, log o file dei pod.</translation>
    </message>
    <message>
        <source>Longhorn cannot use the disk: it is not mounted, or is another one than before.</source>
        <translation>Longhorn non può usare il disco: non è montato, o è diverso da prima.</translation>
    </message>
    <message>
        <source>See that the VM has its data disk; the kernel&apos;s log says whether it was mounted.</source>
        <translation>Verifica che la VM abbia il suo disco dati; il log del kernel dice se è stato montato.</translation>
    </message>
    <message>
        <source>The replicas on it do not count.</source>
        <translation>Le repliche che contiene non contano.</translation>
    </message>
    <message>
        <source>Longhorn&apos;s disk is full, or fully reserved for replicas.</source>
        <translation>Il disco di Longhorn è pieno, o tutto riservato alle repliche.</translation>
    </message>
    <message>
        <source>Delete snapshots or volumes, or enlarge the data disk of its group and deploy.</source>
        <translation>Elimina snapshot o volumi, oppure ingrandisci il disco dati del suo gruppo e fai il deploy.</translation>
    </message>
    <message>
        <source>No replica is placed there, and those that grow may fail.</source>
        <translation>Lì non viene collocata alcuna replica, e quelle che crescono possono guastarsi.</translation>
    </message>
    <message>
        <source>Used by: %1.</source>
        <translation>Usato da: %1.</translation>
    </message>
    <message>
        <source>Replicas lie on machines that are down: %1.</source>
        <translation>Alcune repliche stanno su macchine ferme: %1.</translation>
    </message>
    <message>
        <source>Bring those machines back; do not destroy them, they hold the data.</source>
        <translation>Rimetti in funzione quelle macchine; non distruggerle, contengono i dati.</translation>
    </message>
    <message>
        <source>Every replica has failed, often on a full or broken disk.</source>
        <translation>Tutte le repliche sono guaste, spesso per un disco pieno o rotto.</translation>
    </message>
    <message>
        <source>Salvage a replica on Longhorn&apos;s page, or restore a backup.</source>
        <translation>Recupera una replica (salvage) dalla pagina di Longhorn, o ripristina un backup.</translation>
    </message>
    <message>
        <source>Its data cannot be read or written.</source>
        <translation>I suoi dati non si possono leggere né scrivere.</translation>
    </message>
    <message>
        <source>Too few machines have room for its replicas.</source>
        <translation>Troppo poche macchine hanno posto per le sue repliche.</translation>
    </message>
    <message>
        <source>Add a worker with a data disk, or ask for fewer replicas.</source>
        <translation>Aggiungi un worker con un disco dati, o chiedi meno repliche.</translation>
    </message>
    <message>
        <source>A replica has failed, and Longhorn rebuilds it.</source>
        <translation>Una replica si è guastata, e Longhorn la ricostruisce.</translation>
    </message>
    <message>
        <source>Restart no machine until it is healthy again.</source>
        <translation>Non riavviare alcuna macchina finché non è di nuovo sano.</translation>
    </message>
    <message>
        <source>It has no redundancy: the data is lost with the last replica.</source>
        <translation>Non ha ridondanza: i dati si perdono con l&apos;ultima replica.</translation>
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
        <source>Ask for more storage in its claim, or delete data.</source>
        <translation>Chiedi più spazio nel suo claim, o elimina dei dati.</translation>
    </message>
    <message>
        <source>Its application cannot write once it is full.</source>
        <translation>Quando sarà pieno, la sua applicazione non potrà scrivere.</translation>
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
        <source>Its pods do not become ready.</source>
        <translation>I suoi pod non diventano pronti.</translation>
    </message>
    <message>
        <source>Its events and its log say why.</source>
        <translation>I suoi eventi e il suo log dicono perché.</translation>
    </message>
    <message>
        <source>It has pods on machines that are down: %1.</source>
        <translation>Ha pod su macchine ferme: %1.</translation>
    </message>
    <message>
        <source>Bring those back; else Kubernetes starts the pods elsewhere after five minutes.</source>
        <translation>Rimettile in funzione; altrimenti Kubernetes avvia i pod altrove dopo cinque minuti.</translation>
    </message>
    <message>
        <source>Bring those back.</source>
        <translation>Rimettile in funzione.</translation>
    </message>
    <message>
        <source>No replica is ready: it does not answer.</source>
        <translation>Nessuna replica è pronta: non risponde.</translation>
    </message>
    <message>
        <source>The rollout is stuck; the old replicas still answer.</source>
        <translation>Il rollout è bloccato; le vecchie repliche rispondono ancora.</translation>
    </message>
    <message>
        <source>%1 of %2 replicas answer.</source>
        <translation>Repliche che rispondono: %1 su %2.</translation>
    </message>
    <message>
        <source>“%1” may mean several workloads; name one of these: %2</source>
        <translation>“%1” può indicare più workload; scegli uno di questi: %2</translation>
    </message>
    <message>
        <source>%1 has no VM that is surely ours and as the castle places it; look at the plan, and deploy first</source>
        <translation>%1 non ha una VM sicuramente nostra e collocata come dice il castello; guarda il piano, e fai prima il deploy</translation>
    </message>
    <message>
        <source>events and usage cannot be kept in %1; make room there, or make the folder writable</source>
        <translation>eventi e utilizzo non si possono conservare in %1; fai spazio, o rendi scrivibile la cartella</translation>
    </message>
    <message>
        <source>%1 has no pod, and so no log; its events say why</source>
        <translation>%1 non ha pod, e quindi nessun log; i suoi eventi dicono perché</translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation>%1 non risponde.</translation>
    </message>
    <message>
        <source>%1 is not a deployed machine; deploy it first</source>
        <translation>%1 non è ancora stata creata; fanne prima il deploy</translation>
    </message>
    <message>
        <source>the secrets %1 are not here, without which no machine answers; restore the file from Git</source>
        <translation>i segreti %1 non sono qui, e senza di essi nessuna macchina risponde; ripristina il file da Git</translation>
    </message>
    <message>
        <source>%1 is no Deployment or StatefulSet, and has no replicas to set</source>
        <translation>%1 non è un Deployment né uno StatefulSet, e non ha repliche da impostare</translation>
    </message>
    <message>
        <source>%1 is no Deployment, StatefulSet or DaemonSet, and has no rollout</source>
        <translation>%1 non è un Deployment, uno StatefulSet né un DaemonSet, e non ha rollout</translation>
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
        <source>Its pods are replaced as its strategy says, usually a few at a time.</source>
        <translation>I suoi pod vengono sostituiti secondo la sua strategia, di solito pochi alla volta.</translation>
    </message>
    <message>
        <source>It has one replica, and may not answer while that is replaced.</source>
        <translation>Ha una sola replica, e potrebbe non rispondere mentre viene sostituita.</translation>
    </message>
    <message>
        <source>Scale %1</source>
        <translation>Scala %1</translation>
    </message>
    <message>
        <source>Set its replicas from %1 to %2</source>
        <translation>Porta le sue repliche da %1 a %2</translation>
    </message>
    <message>
        <source>It stops answering.</source>
        <translation>Smette di rispondere.</translation>
    </message>
    <message>
        <source>Flux sets it back to what Git says: suspend it for a while, or change the castle or Git for good.</source>
        <translation>Flux lo riporta a ciò che dice Git: sospendilo per un po&apos;, o modifica il castello o Git in modo duraturo.</translation>
    </message>
    <message>
        <source>Cordon %1</source>
        <translation>Metti in cordon %1</translation>
    </message>
    <message>
        <source>No pod is scheduled there until you uncordon it.</source>
        <translation>Lì non viene schedulato alcun pod finché non togli il cordon.</translation>
    </message>
    <message>
        <source>Uncordon %1</source>
        <translation>Togli il cordon a %1</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>Fai il drain di %1</translation>
    </message>
    <message>
        <source>Evict its pods, as their disruption budgets allow; those without a controller stay</source>
        <translation>Fai l&apos;eviction dei suoi pod, per quanto i disruption budget lo consentono; quelli senza controller restano</translation>
    </message>
    <message>
        <source>While it is down: %1</source>
        <translation>Mentre è ferma: %1</translation>
    </message>
    <message>
        <source>%1 is no machine of this castle; it has: %2</source>
        <translation>%1 non è una macchina di questo castello; ci sono: %2</translation>
    </message>
    <message>
        <source>The restart was stopped; restart the machine again, or deploy, to finish it.</source>
        <translation>Il riavvio è stato interrotto; per concluderlo riavvia di nuovo la macchina, o fai il deploy.</translation>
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
        <translation>--tail vuole un numero, o -1 per tutto</translation>
    </message>
    <message>
        <source>list everything, not only what stands out</source>
        <translation>elenca tutto, non solo ciò che risalta</translation>
    </message>
    <message>
        <source>follow new output, until Ctrl+C</source>
        <translation>segue il nuovo output, fino a Ctrl+C</translation>
    </message>
    <message>
        <source>how many of the latest to show first; -1 is all, 100 if not said</source>
        <translation>quanti degli ultimi mostrare all&apos;inizio; -1 è tutto, 100 se non indicato</translation>
    </message>
    <message>
        <source>of the container&apos;s run before this one</source>
        <translation>dell&apos;esecuzione precedente del container</translation>
    </message>
    <message>
        <source>show what is unhealthy, since when and why; exit code 2 when something is</source>
        <translation>mostra che cosa non va, da quando e perché; codice di uscita 2 se qualcosa non va</translation>
    </message>
    <message>
        <source>show what happened in the last week, of everything or of what has NAME in its name</source>
        <translation>mostra che cosa è successo nell&apos;ultima settimana, a tutto o a ciò che ha NAME nel nome</translation>
    </message>
    <message>
        <source>show the log of a machine&apos;s kernel, of MACHINE/SERVICE, or of a workload or pod</source>
        <translation>mostra il log del kernel di una macchina, di MACHINE/SERVICE, o di un workload o pod</translation>
    </message>
    <message>
        <source>show what machines and pods use; with NAME, over the last day</source>
        <translation>mostra che cosa usano macchine e pod; con NAME, nell&apos;ultimo giorno</translation>
    </message>
    <message>
        <source>drain and restart a machine, or roll out a workload anew</source>
        <translation>fa il drain di una macchina e la riavvia, o rifà il rollout di un workload</translation>
    </message>
    <message>
        <source>keep new pods off a machine</source>
        <translation>impedisce di schedulare nuovi pod su una macchina</translation>
    </message>
    <message>
        <source>cordon a machine and evict its pods</source>
        <translation>mette in cordon una macchina e fa l&apos;eviction dei suoi pod</translation>
    </message>
    <message>
        <source>let pods onto a machine again</source>
        <translation>consente di nuovo di schedulare pod su una macchina</translation>
    </message>
    <message>
        <source>set the replicas of a Deployment or StatefulSet</source>
        <translation>imposta le repliche di un Deployment o StatefulSet</translation>
    </message>
    <message>
        <source>let something go wrong in the lab&apos;s clusters, full-disk for example; none ends it</source>
        <translation>simula un guasto nei cluster del lab, per esempio full-disk; none vi pone fine</translation>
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
        <source>No kubelet reports usage.</source>
        <translation>Nessun kubelet comunica l&apos;utilizzo.</translation>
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
        <source>The log resumed.</source>
        <translation>Il log è ripreso.</translation>
    </message>
    <message>
        <source>“castello health FILE --provider lab” shows what comes of it.</source>
        <translation>“castello health FILE --provider lab” ne mostra gli effetti.</translation>
    </message>
    <message>
        <source>“%1” is no number of replicas; write 0 or more</source>
        <translation>“%1” non è un numero di repliche; scrivi 0 o più</translation>
    </message>
    <message>
        <source>Done.</source>
        <translation>Fatto.</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message numerus="yes">
        <source>--all lists %n more pod(s).</source>
        <translation>
            <numerusform>--all elenca %n altro pod.</numerusform>
            <numerusform>--all elenca altri %n pod.</numerusform>
        </translation>
    </message>
    <message>
        <source>Degraded volumes whose last good replica may be there: %1.</source>
        <translation>Volumi degradati la cui ultima replica buona potrebbe trovarsi lì: %1.</translation>
    </message>
    <message>
        <source>It does not become ready.</source>
        <translation>Non diventa pronto.</translation>
    </message>
    <message>
        <source>What was asked for does not run, or only in part.</source>
        <translation>Ciò che è stato chiesto non gira, o solo in parte.</translation>
    </message>
    <message>
        <source>See that the control planes are on, and that this computer reaches them.</source>
        <translation>Verifica che i control plane siano accesi, e che questo computer li raggiunga.</translation>
    </message>
    <message>
        <source>Whether it has its quorum is not known.</source>
        <translation>Non si sa se abbia il quorum.</translation>
    </message>
    <message>
        <source>The API does not list one kind of objects.</source>
        <translation>L&apos;API non elenca un tipo di oggetti.</translation>
    </message>
    <message>
        <source>Fix the controller or webhook that the message names.</source>
        <translation>Sistema il controller o il webhook indicato nel messaggio.</translation>
    </message>
    <message>
        <source>Objects of that kind are missing here, or are as they were last seen.</source>
        <translation>Gli oggetti di quel tipo qui mancano, o sono come sono stati visti l&apos;ultima volta.</translation>
    </message>
    <message>
        <source>It has been restarted several times, and answers in between.</source>
        <translation>È stato riavviato più volte, e tra un riavvio e l&apos;altro risponde.</translation>
    </message>
    <message>
        <source>The claims of the replicas that go are deleted, with their data.</source>
        <translation>I claim delle repliche rimosse vengono eliminati, con i loro dati.</translation>
    </message>
    <message>
        <source>It stays so until its Helm release is upgraded; for good, change the release&apos;s values.</source>
        <translation>Resta così finché la sua release Helm non viene aggiornata; per una modifica duratura cambia i values della release.</translation>
    </message>
    <message>
        <source>It is not drained: its pods have nowhere to go.</source>
        <translation>Non se ne fa il drain: i suoi pod non hanno dove andare.</translation>
    </message>
    <message>
        <source>Somebody scaled it to 0.</source>
        <translation>Qualcuno l&apos;ha scalato a 0.</translation>
    </message>
    <message>
        <source>%1 has no log of “%2”; its services are: %3</source>
        <translation>%1 non ha un log di “%2”; i suoi servizi sono: %3</translation>
    </message>
    <message>
        <source>It is part of Flux, which may not be able to set it back.</source>
        <translation>Fa parte di Flux, che potrebbe non riuscire a ripristinarlo.</translation>
    </message>
    <message>
        <source>%1 is a machine; for more or fewer of them, set the count of its group and deploy</source>
        <translation>%1 è una macchina; per averne di più o di meno, imposta il count del suo gruppo e fai il deploy</translation>
    </message>
    <message>
        <source>only a container has a previous run; a machine forgets its logs when it restarts</source>
        <translation>solo un container ha un&apos;esecuzione precedente; una macchina dimentica i suoi log quando si riavvia</translation>
    </message>
    <message>
        <source>No container of %1 runs; its health says why</source>
        <translation>Nessun container di %1 è in esecuzione; il suo stato di salute dice perché</translation>
    </message>
    <message>
        <source>%1 declares no port; name the one that it listens on</source>
        <translation>%1 non dichiara alcuna porta; indica quella su cui è in ascolto</translation>
    </message>
    <message>
        <source>port %1 of this computer cannot be used; name another one</source>
        <translation>la porta %1 di questo computer non si può usare; indicane un’altra</translation>
    </message>
    <message>
        <source>run sh, or COMMAND, in a workload or pod; its exit code is ours</source>
        <translation>esegue sh, o COMMAND, in un workload o in un pod; il suo codice di uscita è il nostro</translation>
    </message>
    <message>
        <source>forward a port of this computer to a workload or pod</source>
        <translation>inoltra una porta di questo computer a un workload o a un pod</translation>
    </message>
    <message>
        <source>“%1” is no port; write 8080, or 9000:8080 to choose the local one too</source>
        <translation>“%1” non è una porta; scrivi 8080, o 9000:8080 per scegliere anche quella locale</translation>
    </message>
    <message>
        <source>In %1; what you change here is gone with the pod.</source>
        <translation>In %1; ciò che cambi qui sparisce con il pod.</translation>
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
        <source>not affected.</source>
        <translation>nessun effetto.</translation>
    </message>
    <message>
        <source>as few as %1 of %2; degraded for %3.</source>
        <translation>minimo raggiunto: %1 su %2; a capacità ridotta per %3.</translation>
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
        <source>answered throughout</source>
        <translation>ha sempre risposto</translation>
    </message>
    <message>
        <source>did not answer for %1</source>
        <translation>non ha risposto per %1</translation>
    </message>
    <message numerus="yes">
        <source>Addresses: all %n machine(s) came back with theirs, which are static. With new DHCP leases, etcd&apos;s members would have lost each other.</source>
        <translation>
            <numerusform>Indirizzi: %n macchina è tornata con il suo, che è statico. Con nuovi lease DHCP, i membri di etcd si sarebbero persi di vista.</numerusform>
            <numerusform>Indirizzi: tutte le %n macchine sono tornate con i loro, che sono statici. Con nuovi lease DHCP, i membri di etcd si sarebbero persi di vista.</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses: these machines depend on DHCP, or did not come back with their address: %1</source>
        <translation>Indirizzi: queste macchine dipendono dal DHCP, o non sono tornate con il loro indirizzo: %1</translation>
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
        <source>%1, quorum</source>
        <translation>%1, quorum</translation>
    </message>
    <message>
        <source>%1, no quorum</source>
        <translation>%1, senza quorum</translation>
    </message>
    <message>
        <source>%1, answers</source>
        <translation>%1, risponde</translation>
    </message>
    <message>
        <source>%1, no answer</source>
        <translation>%1, non risponde</translation>
    </message>
    <message>
        <source>%1 without power for %2</source>
        <translation>%1 senza corrente per %2</translation>
    </message>
    <message>
        <source>%1 crashed and off for %2</source>
        <translation>%1 in crash e spenta per %2</translation>
    </message>
    <message>
        <source>The system disk of %1 full for %2</source>
        <translation>Il disco di sistema di %1 pieno per %2</translation>
    </message>
    <message>
        <source>Every host rebooted, with new DHCP leases</source>
        <translation>Tutti gli host riavviati, con nuovi lease DHCP</translation>
    </message>
    <message>
        <source>Health: reported the failure after %1.</source>
        <translation>Stato: guasto segnalato dopo %1.</translation>
    </message>
    <message>
        <source>Health: reported nothing new.</source>
        <translation>Stato: non ha segnalato nulla di nuovo.</translation>
    </message>
    <message>
        <source>End: everything was up %1 after the start, by the lab&apos;s clock.</source>
        <translation>Fine: tutto era attivo %1 dopo l&apos;inizio, secondo l&apos;orologio del lab.</translation>
    </message>
    <message>
        <source>End: not everything was up %1 after the start; see Health.</source>
        <translation>Fine: non tutto era attivo %1 dopo l&apos;inizio; vedi Stato.</translation>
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
        <source>none is created or destroyed; those that exist are brought up</source>
        <translation>nessuna viene creata o distrutta; quelle esistenti vengono avviate</translation>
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
        <source>all stop with the machines</source>
        <translation>si fermano tutti con le macchine</translation>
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
        <translation>Longhorn viene disinstallato</translation>
    </message>
    <message>
        <source>what is deleted in Git is pruned</source>
        <translation>ciò che è eliminato in Git viene rimosso (prune)</translation>
    </message>
    <message>
        <source>Flux applies what changes in Git</source>
        <translation>Flux applica ciò che cambia in Git</translation>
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
    <message>
        <source>the infrastructure repository gets the castle&apos;s files, secrets encrypted</source>
        <translation>il repository dell&apos;infrastruttura riceve i file del castello, con i segreti cifrati</translation>
    </message>
    <message>
        <source>Data: %1.</source>
        <translation>Dati: %1.</translation>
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
        <source>a chart that is removed may delete its claims</source>
        <translation>un chart rimosso può eliminare i suoi claim</translation>
    </message>
    <message>
        <source>no disk or volume is deleted</source>
        <translation>nessun disco o volume viene eliminato</translation>
    </message>
    <message>
        <source>the system keychain cannot be used; log in to a desktop with a running keychain (gnome-keyring, KWallet), or keep the secrets in a passphrase file: in the window&apos;s Settings, or with --keys file:PATH</source>
        <translation>il portachiavi di sistema non è utilizzabile; accedi a un desktop con un portachiavi attivo (gnome-keyring, KWallet), oppure tieni i segreti in un file con passphrase: nelle Impostazioni della finestra, o con --keys file:PERCORSO</translation>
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
        <source>A drill begins with everything up; see Health for what is not.</source>
        <translation>Un&apos;esercitazione comincia con tutto attivo; vedi in Stato che cosa non lo è.</translation>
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
        <source>A drill in the lab: the selected host, or the first one, loses its power for a while</source>
        <translation>Un&apos;esercitazione nel lab: l&apos;host selezionato, o il primo, resta per un po&apos; senza corrente</translation>
    </message>
    <message>
        <source>Cras&amp;h</source>
        <translation>Cras&amp;h</translation>
    </message>
    <message>
        <source>A drill in the lab: the selected machine, or the first one, goes off and is started later</source>
        <translation>Un&apos;esercitazione nel lab: la macchina selezionata, o la prima, si spegne e viene avviata più tardi</translation>
    </message>
    <message>
        <source>F&amp;ill the disk</source>
        <translation>Ri&amp;empi il disco</translation>
    </message>
    <message>
        <source>A drill in the lab: the system disk of the selected machine, or the first one, is full for a while</source>
        <translation>Un&apos;esercitazione nel lab: il disco di sistema della macchina selezionata, o della prima, resta pieno per un po&apos;</translation>
    </message>
    <message>
        <source>Renu&amp;mber by DHCP</source>
        <translation>Ca&amp;mbia gli IP via DHCP</translation>
    </message>
    <message>
        <source>A drill in the lab: every host reboots, which gives machines without a static address a new one</source>
        <translation>Un&apos;esercitazione nel lab: ogni host si riavvia, e le macchine senza indirizzo statico ne ricevono uno nuovo</translation>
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
        <source>%1 was adopted, and its machine config is not Castello&apos;s to change. Upgrade with “talosctl upgrade-k8s --to %3”, one minor version at a time, or write %2 as versions.kubernetes</source>
        <translation>%1 è stata adottata, e Castello non ne modifica la machine config. Aggiorna con “talosctl upgrade-k8s --to %3”, una versione minor alla volta, oppure scrivi %2 in versions.kubernetes</translation>
    </message>
    <message>
        <source>a patch of %1 names an image of Kubernetes, which would not follow to %3; take it out of the patch, or write %2 as versions.kubernetes</source>
        <translation>una patch di %1 indica un&apos;immagine di Kubernetes, che non passerebbe a %3; toglila dalla patch, oppure scrivi %2 in versions.kubernetes</translation>
    </message>
    <message>
        <source>%1 would be made with Talos %2, which does not run the cluster&apos;s Kubernetes %3; deploy the new machine and the upgrade one after the other</source>
        <translation>%1 verrebbe creata con Talos %2, che non supporta Kubernetes %3 del cluster; fai due deploy separati, uno per la nuova macchina e uno per l&apos;aggiornamento</translation>
    </message>
    <message>
        <source>no upgrade leads from Talos %1 with Kubernetes %2 to the castle&apos;s versions; write versions that go together</source>
        <translation>nessun aggiornamento porta da Talos %1 con Kubernetes %2 alle versioni del castello; scrivi versioni compatibili tra loro</translation>
    </message>
    <message>
        <source>%1: Kubernetes 1.%2 no longer serves %3 as %4</source>
        <translation>%1: Kubernetes 1.%2 non espone più %3 come %4</translation>
    </message>
    <message>
        <source>%1; delete it</source>
        <translation>%1; eliminalo</translation>
    </message>
    <message>
        <source>%1; write %2</source>
        <translation>%1; scrivi %2</translation>
    </message>
    <message>
        <source>%1; the object stays, and whatever writes it needs %2</source>
        <translation>%1; l&apos;oggetto resta, ma chi lo scrive deve usare %2</translation>
    </message>
    <message>
        <source>the workloads use APIs that the castle&apos;s Kubernetes has removed; change them, then deploy again</source>
        <translation>i workload usano API rimosse dalla versione di Kubernetes del castello; modificali, poi ripeti il deploy</translation>
    </message>
    <message>
        <source>the upgrade goes one machine at a time, after a snapshot of etcd: %1</source>
        <translation>l&apos;aggiornamento procede una macchina alla volta, dopo uno snapshot di etcd: %1</translation>
    </message>
    <message>
        <source>with one control plane the Kubernetes API is away while that is upgraded</source>
        <translation>con un solo control plane l&apos;API di Kubernetes non risponde durante il suo aggiornamento</translation>
    </message>
    <message>
        <source>%1 may have Talos %2 installed, and starts that at its next reboot</source>
        <translation>su %1 potrebbe essere installato Talos %2, che partirà al prossimo riavvio</translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which cannot read configs of contract %3; deploy the new versions.talos with the old versions.contract first, then raise that</source>
        <translation>%1 esegue Talos %2, che non legge le configurazioni del contratto %3; fai prima il deploy del nuovo versions.talos con il vecchio versions.contract, poi alza anche questo</translation>
    </message>
    <message>
        <source>%1 to be ready in version %2</source>
        <translation>in attesa che %1 sia pronto nella versione %2</translation>
    </message>
    <message>
        <source>the rollout of %1</source>
        <translation>in attesa del rollout di %1</translation>
    </message>
    <message>
        <source>the machine to pull %1</source>
        <translation>in attesa che la macchina scarichi %1</translation>
    </message>
    <message>
        <source>has what it needs for %1</source>
        <translation>ha ciò che serve per %1</translation>
    </message>
    <message>
        <source>is ready in version %1</source>
        <translation>pronto nella versione %1</translation>
    </message>
    <message numerus="yes">
        <source>%n object(s) applied</source>
        <translation>
            <numerusform>%n oggetto applicato</numerusform>
            <numerusform>%n oggetti applicati</numerusform>
        </translation>
    </message>
    <message>
        <source>the machine to come back from its reboot</source>
        <translation>in attesa che la macchina torni dal riavvio</translation>
    </message>
    <message>
        <source>Talos %1 to be installed</source>
        <translation>in attesa che Talos %1 sia installato</translation>
    </message>
    <message>
        <source>the installer of Talos %1 failed on %2, which goes on with %3. Fix what it says and deploy again; the machine is rebooted first</source>
        <translation>l&apos;installer di Talos %1 è fallito su %2, che resta a %3. Risolvi ciò che segnala e ripeti il deploy; prima la macchina viene riavviata</translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which the plan did not know; deploy again</source>
        <translation>%1 esegue Talos %2, cosa che il piano non sapeva; ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 to be Ready</source>
        <translation>in attesa che %1 sia Ready</translation>
    </message>
    <message>
        <source>Longhorn to rebuild the replicas of %1</source>
        <translation>in attesa che Longhorn ricostruisca le repliche di %1</translation>
    </message>
    <message>
        <source>the cluster to answer</source>
        <translation>in attesa che il cluster risponda</translation>
    </message>
    <message>
        <source>  available: %1 %2 (versions.%3 is %4)</source>
        <translation>  disponibile: %1 %2 (versions.%3 è %4)</translation>
    </message>
    <message>
        <source>%1 is available</source>
        <translation>%1 è disponibile</translation>
    </message>
    <message>
        <source>no machine answers and their configs have changed, so nobody knows which Kubernetes %1 must begin with; start the VMs, or deploy without the new machine first</source>
        <translation>nessuna macchina risponde e le loro configurazioni sono cambiate, quindi non si sa con quale Kubernetes debba nascere %1; avvia le VM, oppure fai prima il deploy senza la nuova macchina</translation>
    </message>
    <message>
        <source>kube-apiserver on %1 to stay ready</source>
        <translation>in attesa che kube-apiserver su %1 resti pronto</translation>
    </message>
    <message>
        <source>etcd lost on every control plane, and recovered from a snapshot</source>
        <translation>etcd perso su ogni control plane, e recuperato da uno snapshot</translation>
    </message>
    <message>
        <source>Backup target</source>
        <comment>health</comment>
        <translation>Destinazione dei backup</translation>
    </message>
    <message>
        <source>Pods elsewhere cannot have its volumes until it is back, or marked out of service.</source>
        <translation>I pod altrove non possono avere i suoi volumi finché non torna o non è segnata fuori servizio.</translation>
    </message>
    <message>
        <source>backed up %1</source>
        <translation>backup del %1</translation>
    </message>
    <message>
        <source>no backup</source>
        <translation>nessun backup</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target.</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup.</translation>
    </message>
    <message>
        <source>See that it runs and lets the machines in; after a change of its keys, deploy.</source>
        <translation>Controlla che sia attiva e accetti le macchine; se ne hai cambiato le chiavi, fai il deploy.</translation>
    </message>
    <message>
        <source>No volume is backed up, and a destroy is refused.</source>
        <translation>Non viene fatto il backup di alcun volume, e la distruzione è rifiutata.</translation>
    </message>
    <message>
        <source>the last one is of %1</source>
        <translation>l’ultimo è del %1</translation>
    </message>
    <message>
        <source>none yet</source>
        <comment>snapshot</comment>
        <translation>ancora nessuno</translation>
    </message>
    <message>
        <source>An etcd snapshot is due every %1, and none was taken.</source>
        <translation>È previsto uno snapshot di etcd ogni %1, ma non è stato fatto.</translation>
    </message>
    <message>
        <source>A recovery would lose everything since the last one.</source>
        <translation>Un recupero perderebbe tutto ciò che è accaduto dopo l’ultimo.</translation>
    </message>
    <message>
        <source>The client certificate in this file was not renewed.</source>
        <translation>Il certificato client in questo file non è stato rinnovato.</translation>
    </message>
    <message>
        <source>Once it has expired, the cluster refuses whoever uses the file; Castello does not need it.</source>
        <translation>Dopo la scadenza il cluster rifiuta chi usa il file; a Castello non serve.</translation>
    </message>
    <message>
        <source>%1, is backed up first; no backup so far</source>
        <translation>%1, prima se ne fa il backup; finora nessun backup</translation>
    </message>
    <message>
        <source>%1, is backed up first; last backup %2</source>
        <translation>%1, prima se ne fa il backup; ultimo backup: %2</translation>
    </message>
    <message>
        <source>%1, is restored from its newest backup</source>
        <translation>%1, viene ripristinato dal backup più recente</translation>
    </message>
    <message>
        <source>%1, is restored from its backup of %2, or a newer one</source>
        <translation>%1, viene ripristinato dal backup del %2, o da uno più recente</translation>
    </message>
    <message>
        <source>%1, backed up %2; what was written since is lost</source>
        <translation>%1, backup del %2; ciò che è stato scritto dopo va perso</translation>
    </message>
    <message>
        <source>%1, has no backup and is lost</source>
        <translation>%1, non ha backup e va perso</translation>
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
        <source>%n volume(s) left at an earlier backup</source>
        <translation>
            <numerusform>%n volume fermo a un backup precedente</numerusform>
            <numerusform>%n volumi fermi a un backup precedente</numerusform>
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
        <source>the cluster does not answer, so that no last backup can be made</source>
        <translation>il cluster non risponde, quindi non si può fare un ultimo backup</translation>
    </message>
    <message>
        <source>Backups are made by Longhorn, which Flux installs; add both, or take the backups out</source>
        <translation>I backup li fa Longhorn, che è installato da Flux; aggiungili entrambi, o togli i backup</translation>
    </message>
    <message>
        <source>This is no backup target; write nfs://SERVER:/FOLDER, or s3://BUCKET@REGION/FOLDER/ with its last slash</source>
        <translation>Questa non è una destinazione dei backup; scrivi nfs://SERVER:/CARTELLA, oppure s3://BUCKET@REGIONE/CARTELLA/ con la barra finale</translation>
    </message>
    <message>
        <source>This target is an example, which is fine in the lab; write your own before a real deploy</source>
        <translation>Questa destinazione è un esempio, che nel lab va bene; scrivi la tua prima di un deploy vero</translation>
    </message>
    <message>
        <source>Only an S3 target has an endpoint; write it like https://s3.lan:3900, or take it out</source>
        <translation>Solo una destinazione S3 ha un endpoint; scrivilo come https://s3.lan:3900, o toglilo</translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “backups”; “castello secret set backups” keeps KEY-ID:SECRET there</source>
        <translation>Qui serve il nome di una voce dell’archivio delle chiavi che cominci con “backups”; “castello secret set backups” vi conserva KEY-ID:SECRET</translation>
    </message>
    <message>
        <source>This is no schedule; write minute, hour, day, month and weekday as numbers, like “0 3 * * *”</source>
        <translation>Questa non è una pianificazione; scrivi minuto, ora, giorno, mese e giorno della settimana in cifre, come “0 3 * * *”</translation>
    </message>
    <message>
        <source>line %1: %2. Correct it, or take the file from Git; without it volumes begin empty</source>
        <translation>riga %1: %2. Correggila, o riprendi il file da Git; senza di esso i volumi partono vuoti</translation>
    </message>
    <message>
        <source>“%1” is missing or wrong</source>
        <translation>“%1” manca o è errato</translation>
    </message>
    <message>
        <source>%1 or its volume is listed twice</source>
        <translation>%1 o il suo volume è elencato due volte</translation>
    </message>
    <message>
        <source>%1 may still write to its volumes: %2. Drain it, or stop its VM first</source>
        <translation>%1 potrebbe ancora scrivere sui suoi volumi: %2. Fai il drain, o ferma prima la sua VM</translation>
    </message>
    <message>
        <source>Talos answers there</source>
        <translation>lì Talos risponde</translation>
    </message>
    <message>
        <source>Kubernetes has heard from %1 within the last minute; wait, and try again</source>
        <translation>Kubernetes ha ricevuto un segnale da %1 nell’ultimo minuto; attendi e riprova</translation>
    </message>
    <message>
        <source>%1 says that its VM runs, or is locked</source>
        <translation>%1 dice che la sua VM è in esecuzione, o bloccata</translation>
    </message>
    <message>
        <source>Its host %1 says that the VM is stopped.</source>
        <translation>Il suo host %1 dice che la VM è ferma.</translation>
    </message>
    <message>
        <source>The HA manager has fenced its host %1.</source>
        <translation>L’HA manager ha fatto il fencing del suo host %1.</translation>
    </message>
    <message>
        <source>Nothing proves that it is off: a host that is only cut off does not answer either. If it still runs, two machines write to the same volumes and destroy them. Go on only if you have seen that %1 has no power.</source>
        <translation>Nulla prova che sia spenta: anche un host solo isolato non risponde. Se è ancora in esecuzione, due macchine scrivono sugli stessi volumi e li distruggono. Prosegui solo se hai visto che %1 è senza corrente.</translation>
    </message>
    <message>
        <source>Mark %1 out of service</source>
        <translation>Segna %1 fuori servizio</translation>
    </message>
    <message>
        <source>Cordon %1, and taint it node.kubernetes.io/out-of-service</source>
        <translation>Metti in cordon %1, e applica il taint node.kubernetes.io/out-of-service</translation>
    </message>
    <message>
        <source>Its pods end at once and start elsewhere, with their volumes. When it is back, deploy or uncordon it.</source>
        <translation>I suoi pod terminano subito e ripartono altrove, con i loro volumi. Quando torna, fai il deploy o togli il cordon.</translation>
    </message>
    <message>
        <source>Take %1 back to %2</source>
        <comment>claim, time</comment>
        <translation>Riporta %1 al %2</translation>
    </message>
    <message>
        <source>Restore %1 into a new volume, while its pods run on</source>
        <translation>Ripristina %1 in un nuovo volume, mentre i suoi pod restano in esecuzione</translation>
    </message>
    <message>
        <source>Make the claim anew for that volume, and restart its pods</source>
        <translation>Ricrea il claim per quel volume, e riavvia i suoi pod</translation>
    </message>
    <message>
        <source>The application no longer sees what was written since. That stays in the volume %1, until you delete it or destroy the castle.</source>
        <translation>L’applicazione non vede più ciò che è stato scritto dopo. Quei dati restano nel volume %1, finché non lo elimini o distruggi il castello.</translation>
    </message>
    <message>
        <source>nothing proves that %1 is off, and nothing was done. If you have seen that it has no power, say so with --host-is-off</source>
        <translation>nulla prova che %1 sia spento, e non è stato fatto niente. Se hai visto che è senza corrente, dillo con --host-is-off</translation>
    </message>
    <message>
        <source>the upgrade has waited in vain for %1, and leaves it alone. Open its console: if it starts again and again, choose the older Talos in its boot menu, and keep that with “talosctl rollback”; if the menu has none, destroy its VM, which a deploy with the old versions makes anew. Then deploy again</source>
        <translation>l’aggiornamento è rimasto invano %1, e non tocca più la macchina. Apri la sua console: se si riavvia di continuo, scegli il Talos precedente nel menu di avvio e mantienilo con “talosctl rollback”; se nel menu non c’è, distruggi la sua VM, che un deploy con le vecchie versioni ricrea. Poi rifai il deploy</translation>
    </message>
    <message>
        <source>%1 cannot pull %2, and stays on its release. See that this release exists, that the machine reaches its registry and that its disk has room; then deploy again</source>
        <translation>%1 non riesce a scaricare %2, e resta alla sua release. Controlla che questa release esista, che la macchina raggiunga il registry e che sul disco ci sia spazio; poi rifai il deploy</translation>
    </message>
    <message>
        <source>the cluster does not answer; a deploy starts its machines</source>
        <translation>il cluster non risponde; un deploy ne avvia le macchine</translation>
    </message>
    <message>
        <source>these pods have no controller that could be held back, and ran on; their backups are as after a power cut: %1</source>
        <translation>questi pod non hanno un controller che si possa sospendere, e sono rimasti in esecuzione; i loro backup sono come dopo un blackout: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) backed up, and listed in %1</source>
        <translation>
            <numerusform>fatto il backup di %n volume, elencato in %1</numerusform>
            <numerusform>fatto il backup di %n volumi, elencati in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>machines may still be cordoned, and applications stopped; a deploy lets them run again</source>
        <translation>le macchine potrebbero essere ancora in cordon, e le applicazioni ferme; un deploy le fa ripartire</translation>
    </message>
    <message>
        <source>no last backup, so nothing was destroyed; “--without-data” destroys without one. %1</source>
        <translation>nessun ultimo backup, quindi non è stato distrutto nulla; “--without-data” distrugge senza farlo. %1</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) reserved</source>
        <translation>
            <numerusform>%n volume riservato</numerusform>
            <numerusform>%n volumi riservati</numerusform>
        </translation>
    </message>
    <message>
        <source>is available</source>
        <translation>è disponibile</translation>
    </message>
    <message>
        <source>is there already</source>
        <translation>c’è già</translation>
    </message>
    <message>
        <source>its claim was deleted meanwhile; deploy again</source>
        <translation>nel frattempo il suo claim è stato eliminato; rifai il deploy</translation>
    </message>
    <message>
        <source>is as it was on %1</source>
        <translation>è com’era il %1</translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) listed</source>
        <translation>
            <numerusform>%n volume elencato</numerusform>
            <numerusform>%n volumi elencati</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot be read, or is no YAML in line %2; correct it, or delete it and export it again</source>
        <translation>%1 non è leggibile, o alla riga %2 non è YAML; correggilo, oppure eliminalo ed esportalo di nuovo</translation>
    </message>
    <message>
        <source>%1 %2 is available (versions.%3 is %4).</source>
        <translation>È disponibile %1 %2 (versions.%3 è %4).</translation>
    </message>
    <message>
        <source>Nothing newer is known.</source>
        <translation>Non si conosce nulla di più recente.</translation>
    </message>
    <message>
        <source>Talos %1 is out, and needs a newer Castello.</source>
        <translation>È uscito Talos %1, che richiede un Castello più recente.</translation>
    </message>
    <message>
        <source>The lab&apos;s Image Factory makes its versions up.</source>
        <translation>L’Image Factory del lab inventa le sue versioni.</translation>
    </message>
    <message>
        <source>%1 lists the volumes that there are now.</source>
        <translation>%1 elenca i volumi che ci sono ora.</translation>
    </message>
    <message>
        <source>The certificate in %1 was renewed for a year.</source>
        <translation>Il certificato in %1 è stato rinnovato per un anno.</translation>
    </message>
    <message>
        <source>backups need KEY-ID:SECRET of their bucket, and %1 has no “%2”; %3</source>
        <translation>i backup richiedono KEY-ID:SECRET del loro bucket, e %1 non ha “%2”; %3</translation>
    </message>
    <message>
        <source>“%1” holds no keys of a bucket; keep KEY-ID:SECRET there</source>
        <translation>“%1” non contiene le chiavi di un bucket; conservaci KEY-ID:SECRET</translation>
    </message>
    <message>
        <source>Longhorn does not run with a backup target; deploy the castle first</source>
        <translation>Longhorn non è in esecuzione con una destinazione dei backup; fai prima il deploy del castello</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target %1; see that it runs, that it lets the machines in, and that the castle is deployed with it</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup %1; controlla che sia attiva, che accetti le macchine e che l’ultimo deploy del castello la contenga</translation>
    </message>
    <message>
        <source>Longhorn to read its backup target</source>
        <translation>in attesa che Longhorn legga la destinazione dei backup</translation>
    </message>
    <message>
        <source>the PersistentVolume %1 is another volume than that of %2; give the entry another persistentVolume in %3</source>
        <translation>il PersistentVolume %1 è un volume diverso da quello di %2; dai alla voce un altro persistentVolume in %3</translation>
    </message>
    <message>
        <source>%1 to be bound to the restored volume</source>
        <translation>in attesa che %1 sia associato al volume ripristinato</translation>
    </message>
    <message>
        <source>%1 is not bound to the restored volume: a pod that has it does not end. See to that, and restore again</source>
        <translation>%1 non è associato al volume ripristinato: un pod che lo usa non termina. Risolvi il problema e ripristina di nuovo</translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) with volumes to end</source>
        <translation>
            <numerusform>in attesa che termini %n pod con volumi</numerusform>
            <numerusform>in attesa che terminino %n pod con volumi</numerusform>
        </translation>
    </message>
    <message>
        <source>the snapshot of %1</source>
        <translation>in attesa dello snapshot di %1</translation>
    </message>
    <message>
        <source>its backup failed; see that the target runs and has room</source>
        <translation>il suo backup non è riuscito; controlla che la destinazione sia attiva e abbia spazio</translation>
    </message>
    <message>
        <source>its backup has stood at %1% for half an hour; see what holds the target up</source>
        <translation>il suo backup è fermo da mezz’ora a %1%; controlla cosa blocca la destinazione</translation>
    </message>
    <message>
        <source>the backup of %1: %2%</source>
        <translation>in attesa del backup di %1: %2%</translation>
    </message>
    <message>
        <source>it is faulted, and cannot be read; bring its machines back</source>
        <translation>è faulted, e non si può leggere; rimetti in funzione le sue macchine</translation>
    </message>
    <message>
        <source>it is new; try again</source>
        <translation>è nuovo; riprova</translation>
    </message>
    <message>
        <source>%1 has started meanwhile, and may have written; try again</source>
        <translation>%1 è partito nel frattempo, e potrebbe aver scritto; riprova</translation>
    </message>
    <message>
        <source>the target has only backups of it that are older than %1. Is it the target that the castle had? To take the newest that is there, delete “time” from its entry in %2</source>
        <translation>la destinazione ne ha solo backup più vecchi di %1. È quella che il castello aveva? Per prendere il più recente che c’è, elimina “time” dalla sua voce in %2</translation>
    </message>
    <message>
        <source>the target has no backup of it, %1 or newer. Is it the target that the castle had? To do without the data, destroy the castle, take its entry out of %2, and deploy</source>
        <translation>la destinazione non ne ha alcun backup, né %1 né uno più recente. È quella che il castello aveva? Per fare a meno dei dati, distruggi il castello, togli la sua voce da %2 e fai il deploy</translation>
    </message>
    <message>
        <source>Longhorn to find the backup</source>
        <translation>in attesa che Longhorn trovi il backup</translation>
    </message>
    <message>
        <source>the restore failed; the backup is unharmed. See that the target runs and that the machines have room, and try again</source>
        <translation>il ripristino non è riuscito; il backup è intatto. Controlla che la destinazione sia attiva e che le macchine abbiano spazio, e riprova</translation>
    </message>
    <message>
        <source>the data of %1: %2%</source>
        <translation>in attesa dei dati di %1: %2%</translation>
    </message>
    <message>
        <source>no claim has a volume; deploy the application first</source>
        <translation>nessun claim ha un volume; fai prima il deploy dell’applicazione</translation>
    </message>
    <message>
        <source>%1 is no claim with a volume; there are: %2</source>
        <translation>%1 non è un claim con un volume; ci sono: %2</translation>
    </message>
    <message>
        <source>a restore of %1 is not finished; a deploy goes on with it</source>
        <translation>un ripristino di %1 non è terminato; un deploy lo prosegue</translation>
    </message>
    <message>
        <source>%1 names its volume itself; restore the backup on Longhorn&apos;s page, and write the new volumeName</source>
        <translation>%1 indica da sé il suo volume; ripristina il backup nella UI di Longhorn, e scrivi il nuovo volumeName</translation>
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
        <source>Copies of the volumes on a NAS or in a bucket: the castle rises with its data.</source>
        <translation>Copie dei volumi su un NAS o in un bucket: il castello risorge con i suoi dati.</translation>
    </message>
    <message>
        <source>make no last backup of the volumes</source>
        <translation>non fa un ultimo backup dei volumi</translation>
    </message>
    <message>
        <source>you have seen that its host, which does not answer, has no power</source>
        <translation>hai visto che il suo host, che non risponde, è senza corrente</translation>
    </message>
    <message>
        <source>where to write: a folder or a file</source>
        <translation>dove scrivere: una cartella o un file</translation>
    </message>
    <message>
        <source>have a dead machine let go of its pods and volumes</source>
        <translation>libera i pod e i volumi di una macchina morta</translation>
    </message>
    <message>
        <source>list the backups of each volume</source>
        <translation>elenca i backup di ogni volume</translation>
    </message>
    <message>
        <source>take one volume back to a backup, named by its name or day; else to the newest</source>
        <translation>riporta un volume a un backup, indicato per nome o per giorno; altrimenti al più recente</translation>
    </message>
    <message>
        <source>do what is due, for cron: an etcd snapshot by schedule, the list of volumes, renewing exported configs</source>
        <translation>esegue ciò che è in scadenza, per cron: lo snapshot periodico di etcd, l’elenco dei volumi, il rinnovo delle configurazioni esportate</translation>
    </message>
    <message>
        <source>ask the Image Factory for new releases of Talos, and show what the castle can be upgraded to</source>
        <translation>chiede all’Image Factory le nuove release di Talos, e mostra a cosa si può aggiornare il castello</translation>
    </message>
    <message>
        <source>No claim has a volume of Longhorn.</source>
        <translation>Nessun claim ha un volume di Longhorn.</translation>
    </message>
    <message>
        <source>%1 is there already; name another file, or delete it first</source>
        <translation>%1 esiste già; indica un altro file, o prima eliminalo</translation>
    </message>
    <message>
        <source>Saved to %1, for you alone to read.</source>
        <translation>Salvato in %1, leggibile solo da te.</translation>
    </message>
    <message>
        <source>Nothing is due.</source>
        <translation>Non c’è nulla in scadenza.</translation>
    </message>
    <message>
        <source>Everything on these machines but the volumes will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation>Tutto ciò che è su queste macchine, tranne i volumi, andrà perso. Scrivi il nome del castello per proseguire:</translation>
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
        <source>A drill in the lab: every control plane loses its etcd, which is then recovered from a snapshot</source>
        <translation>Un’esercitazione nel lab: ogni control plane perde il suo etcd, che poi viene recuperato da uno snapshot</translation>
    </message>
    <message>
        <source>the volume %1 was made without its data, perhaps from Git. Take it out of Git, delete it, and deploy again. Meanwhile its label %2 keeps the schedule from pushing out the good backups</source>
        <translation>il volume %1 è stato creato senza i suoi dati, forse da Git. Toglilo da Git, eliminalo e rifai il deploy. Nel frattempo la sua label %2 impedisce ai backup periodici di scalzare quelli buoni</translation>
    </message>
    <message>
        <source>%1, is backed up first; it has no claim, and is not restored</source>
        <translation>%1, prima se ne fa il backup; non ha un claim, e non viene ripristinato</translation>
    </message>
    <message>
        <source>no volume is listed in %1, so every claim begins empty</source>
        <translation>in %1 non è elencato alcun volume, quindi ogni claim parte vuoto</translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target; unless that changes, the last backup fails</source>
        <translation>Longhorn non riesce a usare la destinazione dei backup; se resta così, l’ultimo backup fallisce</translation>
    </message>
    <message>
        <source>This is an address of the castle itself, whose backups would be destroyed with it; name a server outside</source>
        <translation>Questo è un indirizzo del castello stesso, e i backup verrebbero distrutti con lui; indica un server esterno</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <comment>what a step waits for</comment>
        <translation>%1</translation>
    </message>
    <message>
        <source>These are no AWS keys; enter them as ACCESS_KEY_ID:SECRET_ACCESS_KEY.</source>
        <translation>Queste non sono chiavi AWS; inseriscile come ACCESS_KEY_ID:SECRET_ACCESS_KEY.</translation>
    </message>
    <message>
        <source>AWS did not say what %1 has made; that has to be looked up.</source>
        <translation>AWS non ha detto che cosa ha creato %1; va verificato.</translation>
    </message>
    <message>
        <source>AWS&apos;s answer to %1 has no last page; try again later.</source>
        <translation>La risposta di AWS a %1 non ha un’ultima pagina; riprova più tardi.</translation>
    </message>
    <message>
        <source>AWS&apos;s answer to %1 is incomplete; try again later.</source>
        <translation>La risposta di AWS a %1 è incompleta; riprova più tardi.</translation>
    </message>
    <message>
        <source>A machine was to be launched without a valid client token; report this as a bug.</source>
        <translation>Una macchina stava per essere avviata senza un client token valido; segnalalo come bug.</translation>
    </message>
    <message>
        <source>The machine config takes %1 bytes as user data, and AWS allows %2; leave large patches or inline manifests out.</source>
        <translation>La machine config occupa %1 byte come user data, e AWS ne permette %2; togli le patch grandi o i manifest inline.</translation>
    </message>
    <message>
        <source>%1 gave no AWS keys; run it in a terminal to see why.</source>
        <translation>%1 non ha fornito chiavi AWS; eseguilo in un terminale per vedere perché.</translation>
    </message>
    <message>
        <source>%1 printed no AWS keys; a credential_process prints JSON with Version 1, AccessKeyId and SecretAccessKey.</source>
        <translation>%1 non ha stampato chiavi AWS; un credential_process stampa un JSON con Version 1, AccessKeyId e SecretAccessKey.</translation>
    </message>
    <message>
        <source>%1, which is to give the AWS keys, was not found; install it, or name it by its whole path.</source>
        <translation>%1, che deve fornire le chiavi AWS, non è stato trovato; installalo, oppure indicalo con il percorso completo.</translation>
    </message>
    <message>
        <source>%1 gave no AWS keys in time; run it in a terminal to see what it waits for.</source>
        <translation>%1 non ha fornito chiavi AWS in tempo; eseguilo in un terminale per vedere che cosa aspetta.</translation>
    </message>
    <message>
        <source>AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY hold no pair of AWS keys; set both, or neither.</source>
        <translation>AWS_ACCESS_KEY_ID e AWS_SECRET_ACCESS_KEY non contengono una coppia di chiavi AWS; impostale entrambe, o nessuna.</translation>
    </message>
    <message>
        <source>%1 cannot be read; check whose it is.</source>
        <translation>Impossibile leggere %1; controlla a chi appartiene.</translation>
    </message>
    <message>
        <source>The keys of the AWS profile “%1” are incomplete or no keys; enter them again with: aws configure</source>
        <translation>Le chiavi del profilo AWS “%1” sono incomplete o non sono chiavi; inseriscile di nuovo con: aws configure</translation>
    </message>
    <message>
        <source>The credential_process of the AWS profile “%1” is empty or leaves a quote open; correct it.</source>
        <translation>Il credential_process del profilo AWS “%1” è vuoto o lascia delle virgolette aperte; correggilo.</translation>
    </message>
    <message>
        <source>There is no AWS profile “%1”; make it with “aws configure”, or name an entry of the key store as the provider&apos;s credentials.</source>
        <translation>Non c’è nessun profilo AWS “%1”; crealo con “aws configure”, oppure indica come credenziali del provider una voce dell’archivio delle chiavi.</translation>
    </message>
    <message>
        <source>AWS gets too many requests from this account in %1; try again in a minute.</source>
        <translation>AWS riceve troppe richieste da questo account in %1; riprova tra un minuto.</translation>
    </message>
    <message>
        <source>AWS has a fault of its own in %1; try again later.</source>
        <translation>AWS ha un guasto interno in %1; riprova più tardi.</translation>
    </message>
    <message>
        <source>AWS failed during %1; whether it was done has to be looked up.</source>
        <translation>AWS ha avuto un errore durante %1; va verificato se l’operazione è stata eseguita.</translation>
    </message>
    <message>
        <source>A quota of this AWS account in %1 is used up; ask for more under Service Quotas in the AWS console, or remove what is not needed.</source>
        <translation>Una quota di questo account AWS in %1 è esaurita; chiedine un aumento in Service Quotas nella console di AWS, oppure rimuovi ciò che non serve.</translation>
    </message>
    <message>
        <source>AWS does not know what %1 names: it is gone, or too new; plan again in a minute.</source>
        <translation>AWS non conosce ciò che %1 indica: non c’è più, oppure è troppo recente; rifai il piano tra un minuto.</translation>
    </message>
    <message>
        <source>AWS refused %1 because something still uses it; remove that first, or try again in a few minutes.</source>
        <translation>AWS ha rifiutato %1 perché qualcosa usa ancora l’oggetto; rimuovi prima quello, oppure riprova tra qualche minuto.</translation>
    </message>
    <message>
        <source>AWS refused %1 because the name, address or rule is taken; plan again to see what is there.</source>
        <translation>AWS ha rifiutato %1 perché il nome, l’indirizzo o la regola è già in uso; rifai il piano per vedere che cosa c’è.</translation>
    </message>
    <message>
        <source>AWS refused %1 in the state that the machine is in; try again when it has started or stopped.</source>
        <translation>AWS ha rifiutato %1 nello stato in cui si trova la macchina; riprova quando si è avviata o arrestata.</translation>
    </message>
    <message>
        <source>AWS was asked for this machine before, with other settings; plan again to see what is there.</source>
        <translation>Questa macchina è già stata chiesta ad AWS, con altre impostazioni; rifai il piano per vedere che cosa c’è.</translation>
    </message>
    <message>
        <source>AWS does not permit %1 here; if the object is protected against deletion, switch that off first.</source>
        <translation>AWS qui non permette %1; se l’oggetto è protetto dall’eliminazione, disattiva prima la protezione.</translation>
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
        <source>This AWS account is not enabled for %1 in %2; see to that in the AWS console.</source>
        <translation>Questo account AWS non è abilitato per %1 in %2; provvedi nella console di AWS.</translation>
    </message>
    <message>
        <source>AWS refused a value of %1; correct it in the castle.</source>
        <translation>AWS ha rifiutato un valore di %1; correggilo nel castello.</translation>
    </message>
    <message>
        <source>AWS refused %1; look up its code in AWS&apos;s API reference.</source>
        <translation>AWS ha rifiutato %1; cerca il suo codice nella documentazione dell’API di AWS.</translation>
    </message>
    <message>
        <source>“%1” is no region of amazonaws.com; name one such as eu-central-1.</source>
        <translation>“%1” non è una regione di amazonaws.com; indicane una come eu-central-1.</translation>
    </message>
    <message>
        <source>The answer of %1 is not one of AWS; check whether a proxy stands between.</source>
        <translation>La risposta di %1 non è di AWS; controlla se c’è un proxy in mezzo.</translation>
    </message>
    <message>
        <source>The answer of %1 cannot be read; whether it was done has to be looked up.</source>
        <translation>La risposta di %1 è illeggibile; va verificato se l’operazione è stata eseguita.</translation>
    </message>
    <message>
        <source>%1 did not answer; check the network, and try again.</source>
        <translation>%1 non ha risposto; controlla la rete e riprova.</translation>
    </message>
    <message>
        <source>OpenTofu&apos;s Talos provider 0.11 makes configs up to contract v1.13, and this castle has %1</source>
        <translation>Il provider Talos 0.11 di OpenTofu genera configurazioni fino al contratto v1.13, e questo castello ha %1</translation>
    </message>
    <message>
        <source>Castello writes no OpenTofu project for %1</source>
        <translation>Castello non scrive progetti OpenTofu per %1</translation>
    </message>
    <message>
        <source>the OpenTofu project is renewed</source>
        <translation>il progetto OpenTofu viene aggiornato</translation>
    </message>
    <message>
        <source>OpenTofu made %1, which the castle does not have: this plan destroys that. To keep it, give the castle the same count</source>
        <translation>OpenTofu ha creato %1, che il castello non ha: questo piano lo distrugge. Per tenerlo, dai al castello lo stesso count</translation>
    </message>
    <message>
        <source>OpenTofu made %1; its next plan shows what this one changes there</source>
        <translation>OpenTofu ha creato %1; il suo prossimo piano mostrerà le modifiche apportate lì da questo piano</translation>
    </message>
    <message>
        <source>Deploys go on without the project.</source>
        <translation>I deploy proseguono senza il progetto.</translation>
    </message>
    <message>
        <source>This quote is never closed; end the text with another</source>
        <translation>Queste virgolette non vengono mai chiuse; chiudile alla fine del testo</translation>
    </message>
    <message>
        <source>%1 is %2 there and %3 in the castle</source>
        <translation>%1 è %2 lì e %3 nel castello</translation>
    </message>
    <message>
        <source>somebody changed %1 for OpenTofu: %2. Make them agree, or each tool undoes what the other did</source>
        <translation>qualcuno ha modificato %1 per OpenTofu: %2. Allineali, o ogni strumento annulla ciò che ha fatto l’altro</translation>
    </message>
    <message>
        <source>the OpenTofu project was not renewed in Git: %1</source>
        <translation>il progetto OpenTofu non è stato aggiornato in Git: %1</translation>
    </message>
    <message>
        <source>somebody changed these files of the OpenTofu project, so they stay as they are: %1</source>
        <translation>qualcuno ha modificato questi file del progetto OpenTofu, che quindi restano come sono: %1</translation>
    </message>
    <message>
        <source>--for takes “tofu”</source>
        <translation>--for accetta “tofu”</translation>
    </message>
    <message>
        <source>a token for OpenTofu, whose provider needs more</source>
        <translation>un token per OpenTofu, il cui provider richiede più permessi</translation>
    </message>
    <message>
        <source>do not ask what lives: for a castle that has no machines</source>
        <translation>non chiede che cosa è in funzione: per un castello senza macchine</translation>
    </message>
    <message>
        <source>write the castle as an OpenTofu project, which takes over what lives</source>
        <translation>scrive il castello come progetto OpenTofu, che importa le macchine esistenti</translation>
    </message>
    <message>
        <source>run OpenTofu, or another program, with the lab in the place of the network</source>
        <translation>esegue OpenTofu, o un altro programma, con il lab al posto della rete</translation>
    </message>
    <message>
        <source>The OpenTofu project of %1 lies in %2; begin with its README.md.</source>
        <translation>Il progetto OpenTofu di %1 è in %2; comincia dal suo README.md.</translation>
    </message>
    <message numerus="yes">
        <source>Its first apply takes over %n machine(s).</source>
        <translation>
            <numerusform>Il primo apply importa %n macchina.</numerusform>
            <numerusform>Il primo apply importa %n macchine.</numerusform>
        </translation>
    </message>
    <message>
        <source>It is for the lab: after “tofu init”, run “castello lab exec -- tofu plan” there.</source>
        <translation>È per il lab: dopo “tofu init”, esegui lì “castello lab exec -- tofu plan”.</translation>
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
        <source>the castle lives in the zones %1, and its VPC cannot get others; write those again, or destroy it first</source>
        <translation>il castello si trova nelle zone %1, e la sua VPC non può averne altre; riscrivi quelle, oppure prima distruggilo</translation>
    </message>
    <message>
        <source>the load balancer is gone, by whose name the machines know their cluster; destroy it with --without-data and deploy it anew, from its last backups</source>
        <translation>il load balancer, dal cui nome le macchine riconoscono il loro cluster, non c’è più; distruggi il castello con --without-data e rifai il deploy, dagli ultimi backup</translation>
    </message>
    <message>
        <source>at AWS the castle costs %1</source>
        <translation>su AWS il castello costa %1</translation>
    </message>
    <message>
        <source>%1 (%2 vCPUs, %3)</source>
        <translation>%1 (%2 vCPU, %3)</translation>
    </message>
    <message>
        <source>encrypted gp3 volumes, the system disk of %1 at least; they go with their instance</source>
        <translation>volumi gp3 cifrati, il disco di sistema di almeno %1; vengono eliminati con la loro istanza</translation>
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
        <source>every image must be built for arm64</source>
        <translation>ogni immagine deve essere compilata per arm64</translation>
    </message>
    <message>
        <source>a VPC %1 in one zone, where each machine has its address, and a public one</source>
        <translation>una VPC %1 in una zona, dove ogni macchina ha il suo indirizzo e uno pubblico</translation>
    </message>
    <message>
        <source>a VPC %1 with a subnet in each zone; AWS gives the addresses</source>
        <translation>una VPC %1 con una subnet in ogni zona; gli indirizzi li assegna AWS</translation>
    </message>
    <message>
        <source>the VPC&apos;s own name and time servers; IPv4 only</source>
        <translation>i server DNS e NTP della VPC; solo IPv4</translation>
    </message>
    <message>
        <source>left out: a machine has one card there</source>
        <translation>omessa: lì una macchina ha una sola scheda di rete</translation>
    </message>
    <message>
        <source>the name of a network load balancer</source>
        <translation>il nome di un network load balancer</translation>
    </message>
    <message>
        <source>left out: Services of type LoadBalancer, except the ingress, stay pending</source>
        <translation>omesso: i Service di tipo LoadBalancer, tranne l’ingress, restano in pending</translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes are open to the internet, behind certificates; name your networks to narrow that</source>
        <translation>le API di Talos e Kubernetes sono aperte a internet, protette da certificati; indica le tue reti per restringere l’accesso</translation>
    </message>
    <message>
        <source>“%1” is no region; write one like eu-central-1</source>
        <translation>“%1” non è una regione; scrivine una come eu-central-1</translation>
    </message>
    <message>
        <source>The VPC cannot be %1; take an IPv4 network from /16 to /%2</source>
        <translation>La VPC non può essere %1; scegli una rete IPv4 da /16 a /%2</translation>
    </message>
    <message>
        <source>At AWS a castle has IPv4 only; switch dualStack off</source>
        <translation>Su AWS un castello ha solo IPv4; disattiva dualStack</translation>
    </message>
    <message>
        <source>AWS keeps %1 for itself; begin at %2</source>
        <translation>AWS riserva %1 per sé; comincia da %2</translation>
    </message>
    <message>
        <source>%1 cannot reach a VPC that has IPv4 only</source>
        <translation>%1 non può raggiungere una VPC che ha solo IPv4</translation>
    </message>
    <message>
        <source>Castello chooses instance types up to 8 cores and 32GiB; name one for %1, like m7i.4xlarge</source>
        <translation>Castello sceglie tipi di istanza fino a 8 core e 32GiB; indicane uno per %1, come m7i.4xlarge</translation>
    </message>
    <message>
        <source>“%1” is no instance type; write one like t3.large</source>
        <translation>“%1” non è un tipo di istanza; scrivine uno come t3.large</translation>
    </message>
    <message>
        <source>At AWS a castle needs Talos v1.13 and contract v1.10; take these or later ones</source>
        <translation>Su AWS un castello richiede Talos v1.13 e il contratto v1.10; scegli queste versioni o quelle successive</translation>
    </message>
    <message>
        <source>At AWS machines find each other by Talos&apos;s discovery service; switch offline off</source>
        <translation>Su AWS le macchine si trovano tramite il servizio di discovery di Talos; disattiva offline</translation>
    </message>
    <message>
        <source>about $%1 an hour, $%2 a month, without traffic: prices on demand in us-east-1 of July 2026; Europe is about 15% dearer</source>
        <translation>circa %1 $ all’ora, %2 $ al mese, traffico escluso: prezzi on demand in us-east-1 di luglio 2026; l’Europa costa circa il 15% in più</translation>
    </message>
    <message>
        <source>%1. On top comes %2, whose price Castello does not know</source>
        <translation>%1. Si aggiunge %2, di cui Castello non conosce il prezzo</translation>
    </message>
    <message>
        <source>data cannot move: the NFS target is at home, so there are no backups there. Take an S3 bucket</source>
        <translation>i dati non si possono spostare: la destinazione NFS è a casa, quindi lì non ci sono backup. Usa un bucket S3</translation>
    </message>
    <message>
        <source>data cannot move without backups in an S3 bucket</source>
        <translation>i dati non si possono spostare senza backup in un bucket S3</translation>
    </message>
    <message>
        <source>the same Talos, Kubernetes, pod network, machine names, labels and taints</source>
        <translation>gli stessi Talos, Kubernetes, rete dei pod, nomi delle macchine, label e taint</translation>
    </message>
    <message>
        <source>%1, so that both can live at a time</source>
        <translation>%1, così i due possono coesistere</translation>
    </message>
    <message>
        <source>secrets of its own, in %1</source>
        <translation>segreti propri, in %1</translation>
    </message>
    <message>
        <source>the same manifests, and your own of apps/%1</source>
        <translation>gli stessi manifest, e i tuoi in apps/%1</translation>
    </message>
    <message>
        <source>%1, and folders named %2 in the same repository</source>
        <translation>%1, e cartelle di nome %2 nello stesso repository</translation>
    </message>
    <message>
        <source>are sent as they are: see that they name no disk, card or address of the house</source>
        <translation>vengono inviate così come sono: controlla che non nominino dischi, schede o indirizzi di casa</translation>
    </message>
    <message>
        <source>servers of your own must be reached from the internet</source>
        <translation>i tuoi server devono essere raggiungibili da internet</translation>
    </message>
    <message>
        <source>must be reached from the internet</source>
        <translation>deve essere raggiungibile da internet</translation>
    </message>
    <message>
        <source>Carries over as it is</source>
        <translation>Resta com’è</translation>
    </message>
    <message>
        <source>Becomes something else</source>
        <translation>Diventa altro</translation>
    </message>
    <message>
        <source>Needs you</source>
        <translation>Richiede un tuo intervento</translation>
    </message>
    <message>
        <source>Cannot be deployed there</source>
        <translation>Impedisce il deploy</translation>
    </message>
    <message>
        <source>no group names a host of “%1”; write those into the groups&apos; hosts</source>
        <translation>nessun gruppo indica un host di “%1”; scrivili negli hosts dei gruppi</translation>
    </message>
    <message>
        <source>A cluster lives wholly at “%1” or not at all</source>
        <translation>Un cluster risiede su “%1” per intero o per niente</translation>
    </message>
    <message>
        <source>Leave the groups at home; “--provider %1” deploys a replica there.</source>
        <translation>Lascia i gruppi a casa; “--provider %1” fa lì il deploy di una replica.</translation>
    </message>
    <message>
        <source>%1 has no machines, so there is nothing to move; a deploy makes %2</source>
        <translation>%1 non ha macchine, quindi non c’è nulla da spostare; un deploy crea %2</translation>
    </message>
    <message>
        <source>the volumes of %1 cannot move: that takes components.backups with an S3 bucket. Add it and deploy, or move with --without-data and lose them</source>
        <translation>i volumi di %1 non si possono spostare: serve components.backups con un bucket S3. Aggiungilo e fai il deploy, oppure esegui lo spostamento con --without-data, perdendo i volumi</translation>
    </message>
    <message>
        <source>the system extensions to be installed</source>
        <translation>in attesa che le estensioni di sistema siano installate</translation>
    </message>
    <message>
        <source>the system extensions could not be installed on %1; deploy again</source>
        <translation>impossibile installare le estensioni di sistema su %1; ripeti il deploy</translation>
    </message>
    <message>
        <source>%1 still lacks %2 after installing %3; look at its console</source>
        <translation>a %1 manca ancora %2 dopo l’installazione di %3; guarda la sua console</translation>
    </message>
    <message>
        <source>the deploy has waited in vain for %1; look at the machine&apos;s console, and deploy again</source>
        <translation>il deploy è rimasto invano %1; guarda la console della macchina e ripeti il deploy</translation>
    </message>
    <message>
        <source>is gone</source>
        <translation>non c’è più</translation>
    </message>
    <message>
        <source>the load balancer is gone again; deploy once more</source>
        <translation>il load balancer è sparito di nuovo; ripeti il deploy</translation>
    </message>
    <message>
        <source>is there</source>
        <translation>c’è</translation>
    </message>
    <message>
        <source>is %1, at %2</source>
        <translation>è %1, su %2</translation>
    </message>
    <message>
        <source>is stopped</source>
        <translation>è ferma</translation>
    </message>
    <message>
        <source>the instance %1 is gone; plan again</source>
        <translation>l’istanza %1 non c’è più; rifai il piano</translation>
    </message>
    <message>
        <source>Volumes cost money until somebody deletes them, in the EC2 console.</source>
        <translation>I volumi costano finché qualcuno non li elimina, nella console di EC2.</translation>
    </message>
    <message>
        <source>the volume %1 of %2</source>
        <translation>il volume %1 da %2</translation>
    </message>
    <message>
        <source>a load balancer or target group that is not the castle&apos;s has the name %1, and is left alone; delete it, or rename the castle&apos;s provider</source>
        <translation>un load balancer o un target group che non è del castello si chiama %1, e non viene toccato; eliminalo, oppure rinomina il provider del castello</translation>
    </message>
    <message>
        <source>the VPC</source>
        <translation>in attesa della VPC</translation>
    </message>
    <message>
        <source>the load balancer</source>
        <translation>in attesa del load balancer</translation>
    </message>
    <message>
        <source>the target group %1</source>
        <translation>in attesa del target group %1</translation>
    </message>
    <message>
        <source>the listener on port %1</source>
        <translation>in attesa del listener sulla porta %1</translation>
    </message>
    <message>
        <source>%1 to be deleted</source>
        <translation>in attesa dell’eliminazione di %1</translation>
    </message>
    <message>
        <source>port %1 of the load balancer to lead there</source>
        <translation>in attesa che la porta %1 del load balancer inoltri lì il traffico</translation>
    </message>
    <message>
        <source>the load balancer has taken %1, so AWS gives the machine another private address</source>
        <translation>il load balancer ha preso %1, quindi AWS dà alla macchina un altro indirizzo privato</translation>
    </message>
    <message>
        <source>the instance to run</source>
        <translation>in attesa che l’istanza sia in esecuzione</translation>
    </message>
    <message>
        <source>AWS has terminated the new instance %1; deploy again</source>
        <translation>AWS ha terminato la nuova istanza %1; ripeti il deploy</translation>
    </message>
    <message>
        <source>the instance to be terminated</source>
        <translation>in attesa che l’istanza sia terminata</translation>
    </message>
    <message>
        <source>the instance to stop</source>
        <translation>in attesa che l’istanza si fermi</translation>
    </message>
    <message>
        <source>the instance to be a %1</source>
        <translation>in attesa che l’istanza sia una %1</translation>
    </message>
    <message>
        <source>Sidero Labs has published no AMI %1; take another release of Talos, or another region</source>
        <translation>Sidero Labs non ha pubblicato l’AMI %1; scegli un’altra versione di Talos o un’altra regione</translation>
    </message>
    <message>
        <source>the castle needs %1 vCPUs, and the account may run %2 in %3</source>
        <translation>il castello richiede %1 vCPU, e l’account può usarne %2 in %3</translation>
    </message>
    <message>
        <source>ask for more: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</source>
        <translation>chiedine di più: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</translation>
    </message>
    <message>
        <source>this computer&apos;s clock is %1 seconds off AWS&apos;s, and certificates are made by it</source>
        <translation>l’orologio di questo computer differisce di %1 secondi da quello di AWS, e i certificati si basano su di esso</translation>
    </message>
    <message>
        <source>set the clock</source>
        <translation>regola l’orologio</translation>
    </message>
    <message>
        <source>%1 has no instances of type %2</source>
        <translation>%1 non ha istanze di tipo %2</translation>
    </message>
    <message>
        <source>name other zones for the provider, or another instanceType for the group</source>
        <translation>indica altre zone per il provider, o un altro instanceType per il gruppo</translation>
    </message>
    <message>
        <source>the rules of %1</source>
        <translation>in attesa delle regole di %1</translation>
    </message>
    <message>
        <source>old rules of %1 to go</source>
        <translation>in attesa che le vecchie regole di %1 siano rimosse</translation>
    </message>
    <message>
        <source>the castle&apos;s VPC has other addresses than its network, and cannot change them; write the old ones again, or destroy it first</source>
        <translation>la VPC del castello ha indirizzi diversi da quelli della sua rete, e non può cambiarli; riscrivi quelli vecchi, oppure prima distruggi il castello</translation>
    </message>
    <message>
        <source>%1 stays, because %2 is in it, which is not the castle&apos;s; the VPC itself costs nothing. Move or delete that, and destroy again</source>
        <translation>%1 resta, perché contiene %2, che non è del castello; la VPC in sé non costa nulla. Spostalo o eliminalo, e ripeti la distruzione</translation>
    </message>
    <message numerus="yes">
        <source>AWS to release %n network interface(s)</source>
        <translation>
            <numerusform>in attesa che AWS rilasci %n interfaccia di rete</numerusform>
            <numerusform>in attesa che AWS rilasci %n interfacce di rete</numerusform>
        </translation>
    </message>
    <message>
        <source>the subnet in %1</source>
        <translation>in attesa della subnet in %1</translation>
    </message>
    <message>
        <source>the internet gateway</source>
        <translation>in attesa dell’internet gateway</translation>
    </message>
    <message>
        <source>the internet gateway to be attached</source>
        <translation>in attesa che l’internet gateway sia collegato</translation>
    </message>
    <message>
        <source>the route to the internet</source>
        <translation>in attesa della route verso internet</translation>
    </message>
    <message>
        <source>the security group “%1”</source>
        <translation>in attesa del security group “%1”</translation>
    </message>
    <message>
        <source>%1 to be detached</source>
        <translation>in attesa che %1 sia scollegato</translation>
    </message>
    <message>
        <source>A region where the same castle can be deployed, beside the one at home or in its place.</source>
        <translation>Una regione dove fare il deploy dello stesso castello, accanto a quello di casa o al suo posto.</translation>
    </message>
    <message>
        <source>name a provider of the castle with --to</source>
        <translation>indica un provider del castello con --to</translation>
    </message>
    <message>
        <source>lab: simulated machines; a cloud of the castle: its replica there; lab/CLOUD: that, simulated</source>
        <translation>lab: macchine simulate; un cloud del castello: la sua replica lì; lab/CLOUD: la stessa, simulata</translation>
    </message>
    <message>
        <source>a provider of the castle</source>
        <translation>un provider del castello</translation>
    </message>
    <message>
        <source>show what becomes of the castle in a cloud, and what it costs; nothing is contacted</source>
        <translation>mostra che cosa diventa il castello in un cloud, e quanto costa; non contatta nessuno</translation>
    </message>
    <message>
        <source>take the castle to a cloud or back, with the data of its volumes</source>
        <translation>porta il castello in un cloud o lo riporta indietro, con i dati dei suoi volumi</translation>
    </message>
    <message>
        <source>print the IAM policy that Castello needs at AWS</source>
        <translation>stampa la policy IAM di cui Castello ha bisogno su AWS</translation>
    </message>
    <message>
        <source>So it is until “castello lab reset”.</source>
        <translation>Resta così fino a “castello lab reset”.</translation>
    </message>
    <message>
        <source>the castle has no cloud “%1”; add to its providers: %1: {type: aws, region: eu-central-1}</source>
        <translation>il castello non ha un cloud “%1”; aggiungi ai suoi provider: %1: {type: aws, region: eu-central-1}</translation>
    </message>
    <message>
        <source>1 of 3: back up %1, and switch its machines off</source>
        <translation>1 di 3: fare il backup di %1 e spegnere le sue macchine</translation>
    </message>
    <message>
        <source>2 of 3: deploy %1, and restore</source>
        <translation>2 di 3: fare il deploy di %1 e ripristinare</translation>
    </message>
    <message>
        <source>3 of 3: destroy %1</source>
        <translation>3 di 3: distruggere %1</translation>
    </message>
    <message>
        <source>this is still pending although it ran, so the move stops here; run it again</source>
        <translation>questa operazione risulta ancora da fare anche se è stata eseguita, quindi lo spostamento si ferma qui; eseguilo di nuovo</translation>
    </message>
    <message>
        <source>Done: the castle lives as %1.</source>
        <translation>Fatto: il castello ora è in funzione come %1.</translation>
    </message>
    <message>
        <source>Point the applications&apos; names at %1.</source>
        <translation>Fai puntare i nomi delle applicazioni a %1.</translation>
    </message>
    <message>
        <source>Point the applications&apos; names home again.</source>
        <translation>Fai puntare di nuovo a casa i nomi delle applicazioni.</translation>
    </message>
    <message>
        <source>the castle cannot live at “%1” as it is; “castello port FILE --to %1” says why</source>
        <translation>il castello non può funzionare su “%1” così com’è; “castello port FILE --to %1” dice perché</translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation>Costo: %1</translation>
    </message>
    <message>
        <source>the castle spans %1, and a command works on all of it; leave --provider out</source>
        <translation>il castello è distribuito su %1, e un comando agisce su tutto; ometti --provider</translation>
    </message>
    <message>
        <source>%1 has smaller or fewer disks than the castle says, and Castello changes none at AWS. Write the old values again; add a group with the new ones, then take the old one out</source>
        <translation>%1 ha dischi più piccoli o meno numerosi di quanto dice il castello, e su AWS Castello non li cambia. Riscrivi i vecchi valori; aggiungi un gruppo con quelli nuovi, poi togli il vecchio</translation>
    </message>
    <message>
        <source>%1 is an %2 instance, and cannot become a %3. Write the old architecture again; add a group with that instanceType, then take the old one out</source>
        <translation>%1 è un’istanza %2 e non può diventare di tipo %3. Riscrivi la vecchia architettura; aggiungi un gruppo con quell’instanceType, poi togli il vecchio</translation>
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
        <source>%1 has too little memory for Talos; take a larger instance type</source>
        <translation>%1 ha troppo poca memoria per Talos; scegli un tipo di istanza più grande</translation>
    </message>
    <message>
        <source>AWS sees your public address, so private networks alone would lock you out; add that address, like 203.0.113.7/32</source>
        <translation>AWS vede il tuo indirizzo pubblico, quindi con sole reti private resteresti chiuso fuori; aggiungi quell’indirizzo, ad esempio 203.0.113.7/32</translation>
    </message>
    <message>
        <source>AWS has no such machine free in this zone; try again later, or choose another instance type.</source>
        <translation>AWS non ha una macchina di questo tipo libera in questa zona; riprova più tardi, oppure scegli un altro tipo di istanza.</translation>
    </message>
    <message>
        <source>a move goes between a cloud and the castle&apos;s other providers; --provider says where it lives now, and is “lab” for a rehearsal</source>
        <translation>uno spostamento avviene tra un cloud e gli altri provider del castello; --provider indica dove si trova ora, ed è “lab” per una prova</translation>
    </message>
    <message>
        <source>1 of 3: switch the machines of %1 off</source>
        <translation>1 di 3: spegnere le macchine di %1</translation>
    </message>
    <message>
        <source>2 of 3: deploy %1</source>
        <translation>2 di 3: fare il deploy di %1</translation>
    </message>
    <message>
        <source>%1 had other volumes for %2. They are taken off its list and not restored; their backups stay in the bucket.</source>
        <translation>%1 aveva altri volumi per %2. Vengono tolti dal suo elenco e non ripristinati; i loro backup restano nel bucket.</translation>
    </message>
    <message>
        <source>the volume of %1 lives in another cluster of this castle, as %2 says, and two clusters would mix its backups. If that cluster is destroyed, delete that file. If it lives, delete %3: then a deploy begins empty, and a move brings the data</source>
        <translation>il volume di %1 è in uso in un altro cluster di questo castello, come dice %2, e due cluster ne mescolerebbero i backup. Se quel cluster è stato distrutto, elimina quel file. Se è in funzione, elimina %3: così un deploy parte da volumi vuoti e uno spostamento porta i dati</translation>
    </message>
    <message>
        <source>%1 has no machines. %2 is deployed, and what else is left of %1 is destroyed.</source>
        <translation>%1 non ha macchine. Viene fatto il deploy di %2, e ciò che resta di %1 viene distrutto.</translation>
    </message>
    <message>
        <source>%1 is switched off and has its data. To give up the move: %2, delete %3 if it is there, then %4.</source>
        <translation>%1 è spento e ha i suoi dati. Per rinunciare allo spostamento: %2, elimina %3 se c’è, poi %4.</translation>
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
        <source>Castello knows no region %1; check its name, as a rehearsal accepts any</source>
        <translation>Castello non conosce la regione %1; controllane il nome, perché una prova le accetta tutte</translation>
    </message>
    <message>
        <source>Castello knows no region %1; did you mean %2? A rehearsal accepts any</source>
        <translation>Castello non conosce la regione %1; intendevi %2? Una prova le accetta tutte</translation>
    </message>
    <message>
        <source>Too many, wrong or repeated zones; write up to %1 by their letters: [a, b, c] in zones, [%2/a] in a group&apos;s hosts</source>
        <translation>Zone errate, ripetute o troppe; scrivine fino a %1 con le loro lettere: [a, b, c] in zones, [%2/a] nella chiave hosts di un gruppo</translation>
    </message>
    <message>
        <source>These hosts answer at %1: %2</source>
        <translation>Questi host rispondono su %1: %2</translation>
    </message>
    <message>
        <source>AWS has no %1 free in this zone, so %2 runs as a %3 again. Deploy later, or with another instance type; a machine that was drained takes no pods until then</source>
        <translation>AWS non ha istanze %1 libere in questa zona, quindi %2 è di nuovo in esecuzione come %3. Ripeti il deploy più tardi, o con un altro tipo di istanza; fino ad allora una macchina in drain non accetta pod</translation>
    </message>
    <message>
        <source>the castle lives at this cloud as %1, after the key that its provider had; call providers.%2 “%3” again, or destroy it under that key first</source>
        <translation>il castello esiste su questo cloud come %1, dal nome che aveva il suo provider; rinomina providers.%2 di nuovo in “%3”, oppure distruggilo prima con quel nome</translation>
    </message>
    <message>
        <source>the cluster could not be asked for its volumes now; the deploy asks it, and restores only those that it lacks, never over one that it has</source>
        <translation>ora non è stato possibile chiedere al cluster i suoi volumi; il deploy glieli chiede e ripristina solo quelli che mancano, mai sopra uno che c’è</translation>
    </message>
    <message>
        <source>the same replicas; without a move, the volumes there begin empty</source>
        <translation>le stesse repliche; senza uno spostamento, lì i volumi cominciano vuoti</translation>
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
        <source>Waiting up to ten minutes for these hosts: %1</source>
        <translation>In attesa di questi host, per dieci minuti al massimo: %1</translation>
    </message>
    <message>
        <source>%1 and %2 both have machines, each with its own data; destroy the one that you do not need, and move again. For %1 that is %3, for %2 %4</source>
        <translation>%1 e %2 hanno entrambi delle macchine, ognuno con i propri dati; distruggi quello che non ti serve e ripeti lo spostamento. Per %1 il comando è %3, per %2 %4</translation>
    </message>
    <message>
        <source>%1 does not have the data of %2, so what is left of %3 stays. Destroy %1 (%4) and move again; or, if that data is not needed, destroy %3 (%5)</source>
        <translation>%1 non ha i dati di %2, quindi ciò che resta di %3 non viene toccato. Distruggi %1 (%4) e ripeti lo spostamento; oppure, se quei dati non servono, distruggi %3 (%5)</translation>
    </message>
    <message>
        <source>what is left of %1 stays, because these hosts fail at %2: %3. Mend that and move again. If they need not answer, destroy %1 yourself (%4), then move again to finish</source>
        <translation>ciò che resta di %1 non viene toccato, perché su %2 questi host non funzionano: %3. Correggi e ripeti lo spostamento. Se non devono rispondere, distruggi tu %1 (%4), poi ripeti lo spostamento per concluderlo</translation>
    </message>
    <message>
        <source>Traefik answers at %1, and these hosts have ready pods: %2. They got no request, as this computer does not trust their certificates.</source>
        <translation>Traefik risponde su %1, e questi host hanno pod pronti: %2. Non hanno ricevuto richieste, perché questo computer non si fida dei loro certificati.</translation>
    </message>
    <message>
        <source>AWS has no %1 free in this zone, and %2 did not start as a %3 again either: it is off. Deploy later, or with another instance type</source>
        <translation>AWS non ha istanze %1 libere in questa zona, e %2 non è ripartita nemmeno come %3: è spenta. Ripeti il deploy più tardi, o con un altro tipo di istanza</translation>
    </message>
    <message>
        <source>“%1” is no cloud of the castle; write one of: %2</source>
        <translation>“%1” non è un cloud del castello; scrivi uno di questi: %2</translation>
    </message>
    <message>
        <source>%1 is backed up and switched off, and its applications are away until %2 has restored the data. The old cluster is destroyed once they are healthy and their ingress is reached there.</source>
        <translation>Dopo il backup, %1 viene spento, e le sue applicazioni non rispondono finché %2 non ha ripristinato i dati. Quando lì sono sane e il loro ingress è raggiungibile, il cluster di partenza viene distrutto.</translation>
    </message>
    <message>
        <source>%1 is switched off without a last backup, and destroyed once the applications are healthy at %2, which gets none of its volumes. Only their earlier backups stay.</source>
        <translation>%1 viene spento senza un ultimo backup, e distrutto quando le applicazioni sono sane su %2, che non riceve nessuno dei suoi volumi. Restano solo i loro backup precedenti.</translation>
    </message>
    <message>
        <source>The move is not finished; run the same command again.</source>
        <translation>Lo spostamento non è concluso; esegui di nuovo lo stesso comando.</translation>
    </message>
    <message>
        <source>%1 leads out of %2, directly or through a symbolic link, so Castello does not use it. Keep the file in that folder. If you did not write this castle, do not trust it</source>
        <translation>%1 porta fuori da %2, direttamente o tramite un link simbolico, quindi Castello non lo usa. Tieni il file in quella cartella. Se non hai scritto tu questo castello, non fidarti</translation>
    </message>
    <message>
        <source>Longhorn also rebuilds the replicas of detached volumes</source>
        <translation>Longhorn ricostruisce anche le repliche dei volumi non collegati</translation>
    </message>
    <message>
        <source>new backups are labelled with the castle&apos;s id, so that a restore does not take those of another castle</source>
        <translation>i nuovi backup hanno come label l’id del castello, così un ripristino non usa quelli di un altro castello</translation>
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
        <source>The PVC has a backup, but no entry in the list of volumes.</source>
        <translation>Il PVC ha un backup, ma non compare nell’elenco dei volumi.</translation>
    </message>
    <message>
        <source>If the cluster is lost, the next deploy starts this PVC empty.</source>
        <translation>Se il cluster va perso, il prossimo deploy crea questo PVC vuoto.</translation>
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
        <source>it cannot be told which data disk of %1 is which after this change; change or add one at a time, each with a size of its own, and deploy in between. Detach a disk that was added by hand first</source>
        <translation>dopo questa modifica non si può dire quale disco dati di %1 sia quale; modificane o aggiungine uno alla volta, ciascuno con una dimensione propria, con un deploy in mezzo. Scollega prima i dischi aggiunti a mano</translation>
    </message>
    <message>
        <source>its VM exists without a machine config; it is stopped and changed</source>
        <translation>la sua VM esiste senza configurazione; viene arrestata e modificata</translation>
    </message>
    <message>
        <source>No changes to the cluster; a deploy would only update the list of volumes.</source>
        <translation>Nessuna modifica al cluster; un deploy aggiornerebbe solo l’elenco dei volumi.</translation>
    </message>
    <message>
        <source>the data of %1 is only on %2; it is copied to another machine first</source>
        <translation>i dati di %1 sono solo su %2; vengono prima copiati su un’altra macchina</translation>
    </message>
    <message>
        <source>%1 loses its last replica with %2. It cannot be copied, because that machine does not answer, no other machine has a Longhorn disk, or the volume is strict-local</source>
        <translation>%1 perde la sua ultima replica con %2. Non è possibile copiarla, perché quella macchina non risponde, nessun’altra macchina ha un disco Longhorn, oppure il volume è strict-local</translation>
    </message>
    <message>
        <source>Longhorn could not be asked which volumes have replicas on these machines. The deploy asks again, and stops before it would destroy a volume&apos;s last replica</source>
        <translation>Non è stato possibile chiedere a Longhorn quali volumi hanno repliche su queste macchine. Il deploy lo chiede di nuovo e si ferma prima di distruggere l’ultima replica di un volume</translation>
    </message>
    <message>
        <source>%1 was strict-local. It is restored with the data locality best-effort, because Longhorn cannot restore it onto a given machine</source>
        <translation>%1 era strict-local. Viene ripristinato con data locality best-effort, perché Longhorn non può ripristinarlo su una macchina prestabilita</translation>
    </message>
    <message>
        <source>the listed backups were written to %1, but the castle names %2. The restore fails unless they were copied there</source>
        <translation>i backup elencati sono stati scritti in %1, ma il castello indica %2. Il ripristino fallisce se non sono stati copiati lì</translation>
    </message>
    <message>
        <source>%1 uses the backing image %2, which Castello does not back up. The volume can be restored only after that image exists in the new cluster</source>
        <translation>%1 usa la backing image %2, di cui Castello non fa il backup. Il volume si può ripristinare solo quando quell’immagine esiste nel nuovo cluster</translation>
    </message>
    <message>
        <source>the last backup is refused: %1</source>
        <translation>l’ultimo backup viene rifiutato: %1</translation>
    </message>
    <message>
        <source>%1 with VLAN %2</source>
        <translation>%1 con VLAN %2</translation>
    </message>
    <message>
        <source>the network %1 is on %2, the castle says %3</source>
        <translation>la rete %1 è su %2, il castello indica %3</translation>
    </message>
    <message>
        <source>the disks are on %1, the castle says %2</source>
        <translation>i dischi sono su %1, il castello indica %2</translation>
    </message>
    <message>
        <source>the pool is %1, the castle says %2</source>
        <translation>il pool è %1, il castello indica %2</translation>
    </message>
    <message>
        <source>existing VMs keep the old value (%1): %2. Change them in Proxmox; only new VMs get the castle&apos;s value</source>
        <translation>le VM esistenti mantengono il vecchio valore (%1): %2. Modificale in Proxmox; solo le nuove VM ricevono il valore del castello</translation>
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
        <source>Write a name without spaces and without “..”, such as main.</source>
        <translation>Scrivi un nome senza spazi e senza “..”, ad esempio main.</translation>
    </message>
    <message>
        <source>Store the token under another name. If you did not write this castle, do not trust it.</source>
        <translation>Salva il token con un altro nome. Se non hai scritto tu questo castello, non fidarti.</translation>
    </message>
    <message>
        <source>The name of a provider or network cannot contain slashes or control characters</source>
        <translation>Il nome di un provider o di una rete non può contenere barre o caratteri di controllo</translation>
    </message>
    <message>
        <source>Write a name such as home or lan.</source>
        <translation>Scrivi un nome come home o lan.</translation>
    </message>
    <message>
        <source>Longhorn sends backups to %1, but the castle names %2. Deploy the castle first, or set components.backups.target back</source>
        <translation>Longhorn invia i backup a %1, ma il castello indica %2. Esegui prima il deploy del castello, oppure reimposta components.backups.target al valore precedente</translation>
    </message>
    <message>
        <source>this deploy would destroy the last replica of %1, so nothing was done. Keep the machines that hold the data, or add --allow-data-loss to accept the loss</source>
        <translation>questo deploy distruggerebbe l’ultima replica di %1, quindi non è stato fatto nulla. Mantieni le macchine che contengono i dati, oppure aggiungi --allow-data-loss per accettare la perdita</translation>
    </message>
    <message>
        <source>the state of etcd on %1 is not known, so etcd may still have quorum; nothing was done. Check that this computer reaches port 50000 there. If a machine is lost for good, destroy its VM and run this again</source>
        <translation>lo stato di etcd su %1 non è noto, quindi etcd potrebbe avere ancora il quorum; non è stato fatto nulla. Controlla che questo computer ne raggiunga la porta 50000. Se una macchina è persa definitivamente, distruggi la sua VM e riprova</translation>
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
        <source>if it is meant to go, turn Protection off in the VM&apos;s options on %1</source>
        <translation>se va eliminata, disattiva Protezione nelle opzioni della VM su %1</translation>
    </message>
    <message>
        <source>VM %1 exists, but the token cannot see it. It may be %2, with its address and its data. If so, %3</source>
        <translation>La VM %1 esiste, ma il token non può vederla. Potrebbe essere %2, con il suo indirizzo e i suoi dati. In tal caso, %3</translation>
    </message>
    <message>
        <source>%1 to run with the current config</source>
        <translation>in attesa che %1 sia in esecuzione con la configurazione attuale</translation>
    </message>
    <message>
        <source>Timed out waiting for %1.</source>
        <translation>Tempo scaduto: %1.</translation>
    </message>
    <message>
        <source>the control plane on %1 is not stable, so no other control plane is changed. If a patch caused this, correct or remove it and deploy again</source>
        <translation>il control plane su %1 non è stabile, quindi nessun altro control plane viene modificato. Se la causa è una patch, correggila o rimuovila ed esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>is stable</source>
        <translation>è stabile</translation>
    </message>
    <message>
        <source>%1 to report whether it belongs to an earlier cluster</source>
        <translation>in attesa che %1 comunichi se appartiene a un cluster precedente</translation>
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
        <source>Longhorn to use the disks of %1</source>
        <translation>in attesa che Longhorn usi i dischi di %1</translation>
    </message>
    <message>
        <source>Longhorn no longer lists it</source>
        <translation>Longhorn non la elenca più</translation>
    </message>
    <message>
        <source>stays listed, because a volume has no other available replica</source>
        <translation>resta nell’elenco, perché un volume non ha altre repliche disponibili</translation>
    </message>
    <message>
        <source>Longhorn to remove %1</source>
        <translation>in attesa che Longhorn rimuova %1</translation>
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
        <source>Longhorn cannot be asked while the Kubernetes API is down</source>
        <translation>non è possibile interrogare Longhorn mentre l’API di Kubernetes non risponde</translation>
    </message>
    <message>
        <source>has no Longhorn disk</source>
        <translation>non ha un disco Longhorn</translation>
    </message>
    <message>
        <source>Longhorn does not release %1, because these volumes have no other healthy replica, or one on a missing machine: %2. Attach them so that they are rebuilt, and deploy again</source>
        <translation>Longhorn non rilascia %1, perché questi volumi non hanno un’altra replica integra, o ne hanno una su una macchina mancante: %2. Collegali perché vengano ricostruiti ed esegui di nuovo il deploy</translation>
    </message>
    <message>
        <source>the cluster does not answer, so the list stays as it is</source>
        <translation>il cluster non risponde, quindi l’elenco resta invariato</translation>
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
        <source>%1 is saved, but not in Git</source>
        <translation>%1 è stato salvato, ma non è in Git</translation>
    </message>
    <message>
        <source>stores an uploaded file</source>
        <translation>salva un file caricato</translation>
    </message>
    <message>
        <source>a lock of Proxmox, held by a task that %1</source>
        <comment>%1: shuts VM 420 down</comment>
        <translation>in attesa di un lock di Proxmox, tenuto da un task che %1</translation>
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
        <source>continue although the volumes that the plan names lose their last replica</source>
        <translation>continua anche se i volumi indicati nel piano perdono l’ultima replica</translation>
    </message>
    <message>
        <source>back up all volumes now, or the PVC NAMESPACE/NAME, and wait for the result</source>
        <translation>esegui subito il backup di tutti i volumi, o del PVC NAMESPACE/NAME, e attendi il risultato</translation>
    </message>
    <message>
        <source>(may be of another cluster)</source>
        <translation>(forse di un altro cluster)</translation>
    </message>
    <message>
        <source>Backed up %1 as %2.</source>
        <translation>Backup di %1 salvato come %2.</translation>
    </message>
    <message>
        <source>Its backups go to a folder of their own, %1. On NFS or SMB, create that folder before you deploy.</source>
        <translation>I suoi backup vanno in una cartella propria, %1. Su NFS o SMB, crea quella cartella prima del deploy.</translation>
    </message>
    <message>
        <source>The workers still cache objects that are newer than the snapshot. After the deploy, restart them one at a time:</source>
        <translation>I worker hanno ancora in cache oggetti più recenti dello snapshot. Dopo il deploy, riavviali uno alla volta:</translation>
    </message>
    <message>
        <source>the role of %1 cannot change while it is deployed. Write the old role again, and add a new group with the other role</source>
        <translation>il ruolo di %1 non può cambiare dopo il deploy. Riscrivi il vecchio ruolo e aggiungi un nuovo gruppo con l’altro ruolo</translation>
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
        <source>Use lowercase letters, digits and dashes.</source>
        <translation>Usa lettere minuscole, cifre e trattini.</translation>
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
        <source>Use letters, digits and underscores, and do not begin with a digit.</source>
        <translation>Usa lettere, cifre e trattini bassi, e non cominciare con una cifra.</translation>
    </message>
    <message>
        <source>%1 is set in both env and secrets</source>
        <translation>%1 è impostata sia in env sia in secrets</translation>
    </message>
    <message>
        <source>Remove one of the two.</source>
        <translation>Rimuovi una delle due.</translation>
    </message>
    <message>
        <source>%1 looks like a secret, and env is stored in Git in plaintext</source>
        <translation>%1 sembra un segreto, ed env viene salvato in Git in chiaro</translation>
    </message>
    <message>
        <source>Move the variable to secrets, which names a key store entry.</source>
        <translation>Sposta la variabile in secrets, che indica una voce dell’archivio delle chiavi.</translation>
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
        <source>Write millicores, such as 250m.</source>
        <translation>Scrivi i millicore, per esempio 250m.</translation>
    </message>
    <message>
        <source>The memory limit is below the request of %1</source>
        <translation>Il limite di memoria è inferiore alla richiesta di %1</translation>
    </message>
    <message>
        <source>Raise the limit, or lower the request.</source>
        <translation>Alza il limite, o abbassa la richiesta.</translation>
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
        <source>Until there is an image, an empty web server runs, which fails the health check of %1</source>
        <translation>Finché non c’è un’immagine è in esecuzione un server web vuoto, che non supera l’health check di %1</translation>
    </message>
    <message>
        <source>Key store entries such as “%1” are reserved for backups, alerts and applications</source>
        <translation>Le voci dell’archivio delle chiavi come “%1” sono riservate a backup, avvisi e applicazioni</translation>
    </message>
    <message>
        <source>This e-mail address is an example, which is fine in the lab. Let’s Encrypt refuses it; write your own before a real deploy</source>
        <translation>Questo indirizzo e-mail è un esempio, e nel laboratorio va bene. Let’s Encrypt lo rifiuta: scrivi il tuo prima di un deploy reale</translation>
    </message>
    <message>
        <source>%1 of %2 keeps its value in Git, because the key store has no “%3”</source>
        <translation>%1 di %2 mantiene il suo valore in Git, perché l’archivio delle chiavi non contiene “%3”</translation>
    </message>
    <message>
        <source>the application %1 needs a secret, and %2 has no “%3”; %4</source>
        <translation>l’applicazione %1 richiede un segreto, e %2 non contiene “%3”; %4</translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as %2 of %3</source>
        <translation>la voce “%1” dell’archivio delle chiavi viene scritta in Git, cifrata con SOPS, come %2 di %3</translation>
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
        <source>Move %1</source>
        <comment>undo</comment>
        <translation>Sposta %1</translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Sposta %Ln elemento</numerusform>
            <numerusform>Sposta %Ln elementi</numerusform>
        </translation>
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
        <translation>A casa e su AWS</translation>
    </message>
    <message>
        <source>One castle, two targets</source>
        <translation>Un castello, due destinazioni</translation>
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
    <message numerus="yes">
        <source>survives %n zone(s)</source>
        <translation>
            <numerusform>tollera %n zona guasta</numerusform>
            <numerusform>tollera %n zone guaste</numerusform>
        </translation>
    </message>
    <message>
        <source>survives no zone</source>
        <translation>non tollera guasti di zona</translation>
    </message>
    <message numerus="yes">
        <source>survives %n host(s)</source>
        <translation>
            <numerusform>tollera %n host guasto</numerusform>
            <numerusform>tollera %n host guasti</numerusform>
        </translation>
    </message>
    <message>
        <source>survives no host</source>
        <translation>non tollera guasti di host</translation>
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
    <message>
        <source>keep %1</source>
        <translation>conserva %1</translation>
    </message>
    <message>
        <source>arrow to %1</source>
        <translation>freccia verso %1</translation>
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
        <source>the colours of the diagram: light (the default) or dark</source>
        <translation>i colori del diagramma: light (predefinito) o dark</translation>
    </message>
    <message>
        <source>leave out addresses and the names of hosts and repositories, for publishing</source>
        <translation>omette gli indirizzi e i nomi di host e repository, per la pubblicazione</translation>
    </message>
    <message>
        <source>draw the castle into the SVG, PNG or PDF file that --out names</source>
        <translation>disegna il castello nel file SVG, PNG o PDF indicato da --out</translation>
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
        <source>shown when the run has ended</source>
        <translation>mostrato al termine dell’esecuzione</translation>
    </message>
    <message>
        <source>Line of %1</source>
        <translation>Linea di %1</translation>
    </message>
    <message>
        <source>Removing the line removes this setting.</source>
        <translation>Rimuovere la linea rimuove questa impostazione.</translation>
    </message>
    <message>
        <source>Note or frame</source>
        <translation>Nota o cornice</translation>
    </message>
    <message>
        <source>It is part of the diagram only. Press F2 on the canvas to edit its text.</source>
        <translation>Fa parte solo del diagramma. Premi F2 sul canvas per modificarne il testo.</translation>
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
        <source>Li&amp;nes</source>
        <translation>Li&amp;nee</translation>
    </message>
    <message>
        <source>print each call to a server, and each wait, to standard error</source>
        <translation>stampa su standard error ogni chiamata a un server e ogni attesa</translation>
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
        <source>Deploy, or update the list without a deploy</source>
        <translation>Esegui il deploy, oppure aggiorna l&apos;elenco senza deploy</translation>
    </message>
    <message>
        <source>Resume Flux</source>
        <translation>Riattiva Flux</translation>
    </message>
    <message>
        <source>Fix what the message names, then reconcile</source>
        <translation>Correggi quanto indicato nel messaggio, poi riconcilia</translation>
    </message>
    <message>
        <source>Fix the cause, set the VM&apos;s HA state to disabled, and deploy. The events show why the start failed</source>
        <translation>Risolvi la causa, imposta lo stato HA della VM su disabled ed esegui il deploy. Gli eventi mostrano perché l&apos;avvio è fallito</translation>
    </message>
    <message>
        <source>Limit the pods that use the most memory, or give the group more. This command lists them</source>
        <translation>Limita i pod che usano più memoria, oppure assegnane di più al gruppo. Questo comando li elenca</translation>
    </message>
    <message>
        <source>Bring the control planes back. Recover etcd only if they are lost for good</source>
        <translation>Riavvia i control plane. Ripristina etcd solo se sono persi definitivamente</translation>
    </message>
    <message>
        <source>Raise systemDisk of its group and deploy, or find the pods that fill the disk</source>
        <translation>Aumenta systemDisk del suo gruppo ed esegui il deploy, oppure trova i pod che riempiono il disco</translation>
    </message>
    <message>
        <source>Run the maintenance tasks, which report what fails. cron can run them while no window is open</source>
        <translation>Esegui le attività di manutenzione, che segnalano gli errori. cron può eseguirle quando nessuna finestra è aperta</translation>
    </message>
    <message>
        <source>Scale it up again</source>
        <translation>Aumenta di nuovo le repliche</translation>
    </message>
    <message>
        <source>No machine, workload or pod is called “%1”</source>
        <translation>Nessuna macchina, workload o pod si chiama “%1”</translation>
    </message>
    <message>
        <source>List the names</source>
        <translation>Elenca i nomi</translation>
    </message>
    <message>
        <source>no majority of etcd&apos;s members answers, and %1 has the cluster&apos;s data, so no new cluster is bootstrapped. If the other control planes still exist, start them</source>
        <translation>la maggioranza dei membri di etcd non risponde e %1 ha i dati del cluster, quindi non viene eseguito il bootstrap di un nuovo cluster. Se gli altri control plane esistono ancora, avviali</translation>
    </message>
    <message>
        <source>If they are lost for good, recover etcd from that data</source>
        <translation>Se sono persi definitivamente, ripristina etcd da quei dati</translation>
    </message>
    <message>
        <source>it has the castle&apos;s ownership tag, but its description lacks the ownership line</source>
        <translation>ha il tag di proprietà del castello, ma nella descrizione manca la riga di proprietà</translation>
    </message>
    <message>
        <source>it has the SMBIOS UUID of one of the castle&apos;s machines, but no ownership tag or line</source>
        <translation>ha l&apos;UUID SMBIOS di una macchina del castello, ma non il tag né la riga di proprietà</translation>
    </message>
    <message>
        <source>its ownership tag was removed. To keep the VM for yourself, also remove the ownership line from its description</source>
        <translation>il suo tag di proprietà è stato rimosso. Per tenere la VM per te, rimuovi anche la riga di proprietà dalla descrizione</translation>
    </message>
    <message>
        <source>If it is a machine of this castle, adopt it</source>
        <translation>Se è una macchina di questo castello, adottala</translation>
    </message>
    <message>
        <source>the data of %1 is only on %2, for which no VM was found</source>
        <translation>i dati di %1 sono solo su %2, per cui non è stata trovata alcuna VM</translation>
    </message>
    <message>
        <source>If that VM is lost, delete the PVC or restore it from a backup</source>
        <translation>Se quella VM è persa, elimina il PVC oppure ripristinalo da un backup</translation>
    </message>
    <message>
        <source>%1 came back with Talos %3 after %2 was installed, so the upgrade stops. Write Talos %3 and Kubernetes %4 as the castle&apos;s versions and deploy, which ends this upgrade; raise them again to try once more</source>
        <translation>%1 è ripartita con Talos %3 dopo l&apos;installazione di %2, quindi l&apos;aggiornamento si ferma. Imposta Talos %3 e Kubernetes %4 come versioni del castello ed esegui il deploy, che chiude questo aggiornamento; alzale di nuovo per riprovare</translation>
    </message>
    <message>
        <source>The machine&apos;s log shows why it rolled back</source>
        <translation>Il log della macchina mostra il motivo del rollback</translation>
    </message>
    <message>
        <source>the same bucket: the command “move” brings the data</source>
        <translation>lo stesso bucket: il comando “move” porta i dati</translation>
    </message>
    <message>
        <source>the command “move” brings the data, if %1 is reached from the internet</source>
        <translation>il comando “move” porta i dati, se %1 è raggiungibile da internet</translation>
    </message>
    <message>
        <source>%1 has a new volume, and its backup was not restored. To keep the new volume, remove the PVC from %2</source>
        <translation>%1 ha un nuovo volume e il suo backup non è stato ripristinato. Per tenere il nuovo volume, rimuovi il PVC da %2</translation>
    </message>
    <message>
        <source>To get the old data back, restore the backup</source>
        <translation>Per riavere i vecchi dati, ripristina il backup</translation>
    </message>
    <message>
        <source>A comma or the closing “%1” of this bracket is missing before line %2, column %3</source>
        <translation>Manca una virgola o la chiusura “%1” di questa parentesi prima della riga %2, colonna %3</translation>
    </message>
    <message>
        <source>no control plane could give a snapshot of etcd</source>
        <translation>nessun control plane ha potuto fornire uno snapshot di etcd</translation>
    </message>
    <message>
        <source>If more than half of them are lost for good, recover etcd</source>
        <translation>Se più della metà è persa definitivamente, ripristina etcd</translation>
    </message>
    <message>
        <source>every control plane is lost, and there is a snapshot of this cluster&apos;s etcd of %1</source>
        <translation>tutti i control plane sono persi, ed esiste uno snapshot dell&apos;etcd di questo cluster del %1</translation>
    </message>
    <message>
        <source>For a new, empty cluster, destroy the castle and deploy it again. To restore the snapshot, run</source>
        <translation>Per un cluster nuovo e vuoto, distruggi il castello e ripeti il deploy. Per ripristinare lo snapshot, esegui</translation>
    </message>
    <message>
        <source>every control plane is lost, but %1 still belongs to the old cluster and may hold its data. This computer has no etcd snapshot of that cluster</source>
        <translation>tutti i control plane sono persi, ma %1 appartiene ancora al vecchio cluster e potrebbe contenerne i dati. Questo computer non ha snapshot etcd di quel cluster</translation>
    </message>
    <message>
        <source>Without a snapshot, copy the data that you need from the workers&apos; disks, then destroy the castle and deploy it again. If you have one, run</source>
        <translation>Senza uno snapshot, copia i dati che ti servono dai dischi dei worker, poi distruggi il castello e ripeti il deploy. Se ne hai uno, esegui</translation>
    </message>
    <message>
        <source>a recovery of etcd was begun and is not finished</source>
        <translation>un ripristino di etcd è stato avviato e non è terminato</translation>
    </message>
    <message>
        <source>Finish it before you deploy</source>
        <translation>Completalo prima del deploy</translation>
    </message>
    <message>
        <source>Flux&apos;s Git source is suspended</source>
        <translation>La sorgente Git di Flux è sospesa</translation>
    </message>
    <message>
        <source>Resume it</source>
        <translation>Per riattivare, esegui</translation>
    </message>
    <message>
        <source>Flux met an encrypted file, and its Kustomization has no spec.decryption</source>
        <translation>Flux ha trovato un file cifrato e la sua Kustomization non ha spec.decryption</translation>
    </message>
    <message>
        <source>Give your own Kustomizations the provider sops and the Secret sops-age. For those of the castle, run</source>
        <translation>Assegna alle tue Kustomization il provider sops e il Secret sops-age. Per quelle del castello, esegui</translation>
    </message>
    <message>
        <source>%1 needs %2, which is suspended</source>
        <translation>%1 richiede %2, che è sospeso</translation>
    </message>
    <message>
        <source>the machine has joined and needs a pod network, which “cni: none” leaves to you</source>
        <translation>la macchina è entrata nel cluster e richiede una rete dei pod, che “cni: none” lascia a te</translation>
    </message>
    <message>
        <source>Install yours, then deploy again. To get access, run</source>
        <translation>Installa la tua, poi ripeti il deploy. Per ottenere l&apos;accesso, esegui</translation>
    </message>
    <message>
        <source>Delete that VM first; to find it, run</source>
        <translation>Elimina prima quella VM; per trovarla, esegui</translation>
    </message>
    <message>
        <source>another VM bears the identity of %1 as well</source>
        <translation>anche un&apos;altra VM ha l&apos;identità di %1</translation>
    </message>
    <message>
        <source>VM %1 was marked as %2, but is not recognised as that machine</source>
        <translation>La VM %1 è stata contrassegnata come %2, ma non viene riconosciuta come quella macchina</translation>
    </message>
    <message>
        <source>To see why, run</source>
        <translation>Per vedere il motivo, esegui</translation>
    </message>
    <message>
        <source>the Kubernetes API of %1 does not answer, so no backup was made</source>
        <translation>l&apos;API Kubernetes di %1 non risponde, quindi non è stato eseguito alcun backup</translation>
    </message>
    <message>
        <source>%1 is not a Kubernetes node</source>
        <translation>%1 non è un nodo Kubernetes</translation>
    </message>
    <message>
        <source>etcd has its majority, so nothing is to be recovered and nothing was done</source>
        <translation>etcd ha la maggioranza, quindi non c&apos;è nulla da ripristinare e non è stato fatto nulla</translation>
    </message>
    <message>
        <source>To remove dead members and create the missing machines, deploy</source>
        <translation>Per rimuovere i membri guasti e creare le macchine mancanti, esegui il deploy</translation>
    </message>
    <message>
        <source>no control plane is there that etcd could be recovered on</source>
        <translation>non c&apos;è alcun control plane su cui ripristinare etcd</translation>
    </message>
    <message>
        <source>Create the machines with a deploy, then recover again</source>
        <translation>Crea le macchine con un deploy, poi ripeti il ripristino</translation>
    </message>
    <message>
        <source>%1 is destroyed</source>
        <translation>%1 è distrutto</translation>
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
        <source>this computer must reach it; or name your own as sources.imageFactory, or upload the image from a file</source>
        <translation>questo computer deve raggiungerla; oppure indica la tua in sources.imageFactory, o carica l&apos;immagine da un file</translation>
    </message>
    <message>
        <source>the age identity of %1, which the cluster needs to read encrypted workloads, is not in %2</source>
        <translation>l&apos;identità age di %1, necessaria al cluster per leggere i workload cifrati, non è in %2</translation>
    </message>
    <message>
        <source>Take that file from Git, or create a new identity</source>
        <translation>Recupera quel file da Git, oppure crea una nuova identità</translation>
    </message>
    <message>
        <source>the secrets in %1 may belong to another castle, so they are not encrypted for the operators of this one. If you did not write this castle, do not trust it</source>
        <translation>i segreti in %1 potrebbero appartenere a un altro castello, quindi non vengono cifrati per gli operatori di questo. Se non hai scritto tu questo castello, non fidarti</translation>
    </message>
    <message>
        <source>If they are this castle&apos;s, change the recipients with sops, or run this while the cluster is up</source>
        <translation>Se sono di questo castello, cambia i destinatari con sops, oppure esegui questo comando mentre il cluster è attivo</translation>
    </message>
    <message>
        <source>the upgrade timed out waiting for %1, and changes nothing more</source>
        <translation>il tempo dell&apos;aggiornamento è scaduto in attesa di %1, e non viene modificato altro</translation>
    </message>
    <message>
        <source>Fix the cause and deploy again. To find it, run</source>
        <translation>Risolvi la causa e ripeti il deploy. Per trovarla, esegui</translation>
    </message>
    <message>
        <source>the upgrade goes on only in a healthy cluster, and timed out waiting for %1</source>
        <translation>l&apos;aggiornamento prosegue solo in un cluster sano, e il tempo è scaduto in attesa di %1</translation>
    </message>
    <message>
        <source>%1 is drained, and Longhorn can neither back up nor restore while it is</source>
        <translation>%1 è in drain, e in questo stato Longhorn non può eseguire backup né ripristini</translation>
    </message>
    <message>
        <source>Uncordon it</source>
        <translation>Rimuovi il cordon</translation>
    </message>
    <message>
        <source>the data is stored in another cluster, according to %1, and this deploy creates a second cluster. Choose the target with --provider, or transfer the data with the move command</source>
        <translation>secondo %1 i dati del castello sono in un altro cluster, e questo deploy ne crea un secondo. --provider sceglie il luogo; il comando move porta qui i dati</translation>
    </message>
    <message>
        <source>these pods do not end: %1</source>
        <translation>questi pod non terminano: %1</translation>
    </message>
    <message>
        <source>If their machine has failed, mark it out of service</source>
        <translation>Se la loro macchina è guasta, contrassegnala come fuori servizio</translation>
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
        <source>Longhorn takes no snapshot of it</source>
        <translation>Longhorn non ne crea lo snapshot</translation>
    </message>
    <message>
        <source>To list the backups that you can restore, run</source>
        <translation>Per elencare i backup ripristinabili, esegui</translation>
    </message>
    <message>
        <source>the backup target has backups of PVCs that are not in %1, and that start empty: %2</source>
        <translation>la destinazione contiene backup di PVC che non sono in %1 e che partono vuoti: %2</translation>
    </message>
    <message>
        <source>the running lab is from an earlier version; stop it with “castello lab stop”</source>
        <translation>il laboratorio in esecuzione è di una versione precedente; fermalo con “castello lab stop”</translation>
    </message>
    <message>
        <source>the lab&apos;s stand-in for %1</source>
        <translation>il sostituto di %1 nel laboratorio</translation>
    </message>
    <message>
        <source>To create the missing control planes and wait for the cluster, run</source>
        <translation>Per creare i control plane mancanti e attendere il cluster, esegui</translation>
    </message>
    <message>
        <source>etcd is back.</source>
        <translation>etcd è di nuovo attivo.</translation>
    </message>
    <message>
        <source>Nothing called “%1” was measured</source>
        <translation>Non è stato misurato nulla di nome “%1”</translation>
    </message>
    <message>
        <source>To list what is, run</source>
        <translation>Per elencare ciò che viene misurato, esegui</translation>
    </message>
    <message>
        <source>To give up the move and start them again, run</source>
        <translation>Per rinunciare allo spostamento e riavviarle, esegui</translation>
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
        <source>To see what a deploy does to it, run</source>
        <translation>Per vedere che cosa le farà un deploy, esegui</translation>
    </message>
    <message>
        <source>VM %1 is %2 now</source>
        <translation>La VM %1 ora è %2</translation>
    </message>
    <message>
        <source>Download exactly that image, then add it</source>
        <translation>Scarica esattamente quell&apos;immagine, poi aggiungila</translation>
    </message>
    <message>
        <source>Recovery: as the command “recover” does it, %1 after the loss. A real one loses what happened since the last snapshot.</source>
        <translation>Ripristino: come lo esegue il comando “recover”, %1 dopo la perdita. In un caso reale si perde quanto è avvenuto dopo l&apos;ultimo snapshot.</translation>
    </message>
    <message>
        <source>Give the Kustomization apps in %1 the patches that the generate command writes.</source>
        <translation>Dai alla Kustomization apps in %1 le patches che scrive “generate”.</translation>
    </message>
    <message>
        <source>the workloads repository is empty; deploy first, or name the folder that the generate command writes</source>
        <translation>il repository dei workload è vuoto; fai prima il deploy, oppure indica la cartella che scrive “generate”</translation>
    </message>
    <message>
        <source>%1 may still have the data of etcd and is only switched off</source>
        <translation>%1 può avere ancora i dati di etcd ed è solo spenta</translation>
    </message>
    <message>
        <source>If it can never start again, destroy its VM and recover again. Otherwise start it, so that etcd finds its majority</source>
        <translation>Se non potrà più avviarsi, distruggi la sua VM e ripeti il ripristino. Altrimenti avviala, così etcd ritrova la maggioranza</translation>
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
        <source>Discard the new %1</source>
        <translation>Scarta l&apos;aggiunta di %1</translation>
    </message>
    <message>
        <source>Restore the removed %1</source>
        <translation>Annulla la rimozione di %1</translation>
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
    <message numerus="yes">
        <source>%n node(s) shut down for good</source>
        <translation>
            <numerusform>%n nodo spento definitivamente</numerusform>
            <numerusform>%n nodi spenti definitivamente</numerusform>
        </translation>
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
        <source>Data that is not in a backup is lost: %1.</source>
        <translation>I dati che non sono in un backup vanno persi: %1.</translation>
    </message>
    <message>
        <source>Unknown</source>
        <comment>impact</comment>
        <translation>Non determinabile</translation>
    </message>
    <message>
        <source>Longhorn did not report which volumes they hold.</source>
        <translation>Longhorn non ha indicato quali volumi contengono.</translation>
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
        <source>Nothing stays reachable</source>
        <translation>Nulla resta raggiungibile</translation>
    </message>
    <message>
        <source>Castello does not change your DNS records or port forwarding.</source>
        <translation>Castello non modifica i tuoi record DNS né l&apos;inoltro delle porte.</translation>
    </message>
    <message>
        <source>On your network: %1.</source>
        <translation>Nella tua rete: %1.</translation>
    </message>
    <message>
        <source>This computer has no record of the last deploy to compare with.</source>
        <translation>Questo computer non ha i dati dell&apos;ultimo deploy per il confronto.</translation>
    </message>
    <message>
        <source>Castello cannot tell what these Helm charts expose: %1.</source>
        <translation>Castello non può stabilire che cosa espongono questi chart Helm: %1.</translation>
    </message>
    <message>
        <source>To restrict them, set “access” of the provider.</source>
        <translation>Per limitarle, imposta «access» nel provider.</translation>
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
        <translation>L&apos;API di Kubernetes accetta solo gli indirizzi in «access».</translation>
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
        <source>The applications are down until the target runs them.</source>
        <translation>Le applicazioni restano ferme finché non partono sulla destinazione.</translation>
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
        <source>The key has not been created yet.</source>
        <translation>La chiave non è ancora stata creata.</translation>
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
        <source>The test failed: %1</source>
        <translation>La prova non è riuscita: %1</translation>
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
        <source>Nothing answers at the addresses that the next deploy takes. Keep them out of your DHCP range.</source>
        <translation>Nulla risponde agli indirizzi che userà il prossimo deploy. Tienili fuori dall&apos;intervallo DHCP.</translation>
    </message>
    <message>
        <source>Your key</source>
        <translation>La tua chiave</translation>
    </message>
    <message>
        <source>Stored in %1.</source>
        <translation>Salvata in: %1.</translation>
    </message>
    <message>
        <source>The castle&apos;s secrets are not encrypted for your key.</source>
        <translation>I segreti del castello non sono cifrati per la tua chiave.</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Copia</translation>
    </message>
    <message>
        <source>Verified on %1: %2</source>
        <translation>Verificata il %1: %2</translation>
    </message>
    <message>
        <source>Without a backup, losing this computer means losing the cluster&apos;s secrets.</source>
        <translation>Senza una copia, perdere questo computer significa perdere i segreti del cluster.</translation>
    </message>
    <message>
        <source>Cluster key</source>
        <translation>Chiave del cluster</translation>
    </message>
    <message>
        <source>%1: missing.</source>
        <translation>%1: valore mancante.</translation>
    </message>
    <message>
        <source>%1: saved, not tested.</source>
        <translation>%1: valore salvato, non provato.</translation>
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
        <translation>Archiviazione</translation>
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
        <source>This YAML is stored in the castle file as %1, so it must not contain secrets. Changed parts are stored without comments; to keep comments, edit the castle file in Code.</source>
        <translation>Questo YAML viene salvato nel file del castello come %1, quindi non deve contenere segreti. Le parti modificate sono salvate senza commenti; per conservarli, modifica il file del castello in Codice.</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Applica</translation>
    </message>
    <message>
        <source>Tab indents. Escape, then Tab leaves the text.</source>
        <translation>Tab rientra il testo. Esc, poi Tab per uscire dal testo.</translation>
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
        <source>Not on disk yet: %1</source>
        <translation>Non ancora su disco: %1</translation>
    </message>
    <message>
        <source>There is no deploy from this computer to compare with.</source>
        <translation>Non c&apos;è un deploy di questo computer con cui confrontare.</translation>
    </message>
    <message>
        <source>Changed by the last edit</source>
        <translation>Cambiato dall&apos;ultima modifica</translation>
    </message>
    <message>
        <source>Create with %1 vCPU and %2 of memory</source>
        <translation>Crea con %1 vCPU e %2 di memoria</translation>
    </message>
    <message>
        <source>Deleted: %1</source>
        <translation>Elimina: %1</translation>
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
        <source>Closes the review, and shows the changes of %1 in Code</source>
        <translation>Chiude la revisione e mostra le modifiche di %1 in Codice</translation>
    </message>
    <message>
        <source>AWS credentials for %1</source>
        <translation>Credenziali AWS per %1</translation>
    </message>
    <message>
        <source>Enter the keys of an IAM user that has Castello&apos;s policy; they are saved in the key store. Or name a profile of the AWS CLI.</source>
        <translation>Inserisci le chiavi di un utente IAM che ha la policy di Castello; vengono salvate nell&apos;archivio delle chiavi. Oppure indica un profilo della CLI di AWS.</translation>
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
        <source>Profile, instead of keys</source>
        <translation>Profilo, al posto delle chiavi</translation>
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
        <source>Waiting for the hosts…</source>
        <translation>In attesa degli host…</translation>
    </message>
    <message>
        <source>unused</source>
        <translation>inutilizzata</translation>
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
        <source>Gives one item the settings of the last deploy again</source>
        <translation>Riporta un elemento alle impostazioni dell&apos;ultimo deploy</translation>
    </message>
    <message>
        <source>The files are in %1. Their secrets are those of the simulated lab.</source>
        <translation>I file sono in %1. I loro segreti sono quelli del laboratorio simulato.</translation>
    </message>
    <message>
        <source>The files are in %1. Those with secrets are encrypted with SOPS.</source>
        <translation>I file sono in %1. Quelli con segreti sono cifrati con SOPS.</translation>
    </message>
    <message>
        <source>These files were changed by hand and were not replaced: %1.</source>
        <translation>Questi file sono stati modificati a mano e non sono stati sostituiti: %1.</translation>
    </message>
    <message>
        <source>These files are no longer part of the castle: %1.</source>
        <translation>Questi file non fanno più parte del castello: %1.</translation>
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
        <source>Moving %1, stage %2 of 3: %3</source>
        <translation>Spostamento di %1, fase %2 di 3: %3</translation>
    </message>
    <message>
        <source>The move did not finish. Start it again to continue.</source>
        <translation>Lo spostamento non è terminato. Avvialo di nuovo per continuare.</translation>
    </message>
    <message>
        <source>The cluster now runs as %1. Choose its target in the top bar to see it.</source>
        <translation>Il cluster ora è in esecuzione come %1. Per vederlo, scegli la sua destinazione nella barra superiore.</translation>
    </message>
    <message>
        <source>Name of the key store entry</source>
        <translation>Nome della voce nell&apos;archivio delle chiavi</translation>
    </message>
    <message>
        <source>Enter the name of the entry.</source>
        <translation>Inserisci il nome della voce.</translation>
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
        <source>The pool must be one range, or one IPv4 range and one IPv6 range</source>
        <translation>Il pool deve essere un intervallo, oppure un intervallo IPv4 e uno IPv6</translation>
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
        <source>Use lowercase letters, digits and dashes</source>
        <translation>Usa lettere minuscole, cifre e trattini</translation>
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
        <source>with %1, the host %2 runs %3 of %4 etcd members; the cluster loses its quorum if that host fails</source>
        <translation>con %1, l&apos;host %2 esegue %3 membri di etcd su %4; il cluster perde il quorum se quell&apos;host si guasta</translation>
    </message>
    <message>
        <source>with %1, the host %2 holds all replicas of these volumes: %3</source>
        <translation>con %1, l&apos;host %2 contiene tutte le repliche di questi volumi: %3</translation>
    </message>
    <message>
        <source>%1 cannot migrate machines; add a machine at the new place and remove the old one</source>
        <translation>%1 non può migrare le macchine; aggiungi una macchina nella nuova posizione e rimuovi quella vecchia</translation>
    </message>
    <message>
        <source>%1 can only migrate between the hosts of the provider %2</source>
        <translation>%1 può migrare solo tra gli host del provider %2</translation>
    </message>
    <message>
        <source>%1 cannot migrate live, because %2. It is shut down until it has arrived on %3</source>
        <translation>%1 non può migrare a caldo, perché %2. Resta spenta finché non è arrivata su %3</translation>
    </message>
    <message>
        <source>%1 migrates live to %2 and keeps running</source>
        <translation>%1 migra a caldo su %2 e resta in esecuzione</translation>
    </message>
    <message>
        <source>%1 migrates to %2 while it is off</source>
        <translation>%1 migra su %2 mentre è spenta</translation>
    </message>
    <message>
        <source>%1 is on %2, the castle says %3; it stays where it is until you migrate it</source>
        <translation>%1 è su %2, il castello indica %3; resta dov&apos;è finché non la migri</translation>
    </message>
    <message>
        <source>Secure Boot cannot be switched for %1, which already exists. Write the old value again, and add a new group with the other value</source>
        <translation>Secure Boot non si può cambiare per %1, che esiste già. Ripristina il valore precedente e aggiungi un nuovo gruppo con l&apos;altro valore</translation>
    </message>
    <message>
        <source>left out: they depend on your own hardware or network</source>
        <translation>esclusi: dipendono dal tuo hardware o dalla tua rete</translation>
    </message>
    <message>
        <source>each new machine installs them and reboots once; a GPU driver needs an instance type with that GPU</source>
        <translation>ogni nuova macchina li installa e si riavvia una volta; un driver per GPU richiede un tipo di istanza con quella GPU</translation>
    </message>
    <message>
        <source>A VM can have at most %1 such devices</source>
        <translation>Una VM può avere al massimo %1 dispositivi di questo tipo</translation>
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
        <source>it has a PCI or USB device</source>
        <translation>ha un dispositivo PCI o USB</translation>
    </message>
    <message>
        <source>its CPU type “%1” depends on the processor of the host</source>
        <translation>il suo tipo di CPU “%1” dipende dal processore dell&apos;host</translation>
    </message>
    <message>
        <source>the disk %1 is on %2, the castle says %3</source>
        <translation>il disco %1 è su %2, il castello indica %3</translation>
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
        <source>it has snapshots on local storage</source>
        <translation>ha snapshot su storage locale</translation>
    </message>
    <message>
        <source>Write free addresses of a network as components.metallb.pool, or set components.traefik.tunnel if a tunnel brings the traffic.</source>
        <translation>Scrivi indirizzi liberi di una rete in components.metallb.pool, oppure imposta components.traefik.tunnel se il traffico arriva da un tunnel.</translation>
    </message>
    <message>
        <source>This must name a key store entry that starts with “registry”, such as registry-charts</source>
        <translation>Qui serve una voce dell&apos;archivio delle chiavi che inizi con “registry”, come registry-charts</translation>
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
        <source>The pool contains %1, which a machine or the gateway uses; choose another range</source>
        <translation>Il pool contiene %1, usato da una macchina o dal gateway; scegli un altro intervallo</translation>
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
        <source>Add %1 to %2</source>
        <translation>Aggiungi %1 a %2</translation>
    </message>
    <message>
        <source>Disk images and upgrades ignore the installer and kernel arguments of this patch; use the keys extensions and kernelArgs</source>
        <translation>Le immagini disco e gli aggiornamenti ignorano l&apos;installer e gli argomenti del kernel di questa patch; usa le chiavi extensions e kernelArgs</translation>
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
        <source>This proxy reaches the machines, but not Flux; set cluster.proxy instead</source>
        <translation>Questo proxy vale per le macchine, ma non per Flux; imposta invece cluster.proxy</translation>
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
        <source>Remove “#” and the rest of this URL; only a web browser needs that part</source>
        <translation>Rimuovi “#” e il resto di questo URL; quella parte serve solo al browser</translation>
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
        <source>remove it, or choose a version of Talos that has it</source>
        <translation>rimuovila, oppure scegli una versione di Talos che la includa</translation>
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
        <source>The groups have different images, so the file must have the name of its image. Save %1 as %2</source>
        <translation>I gruppi hanno immagini diverse, quindi il file deve avere il nome della sua immagine. Salva %1 come %2</translation>
    </message>
    <message>
        <source>set it up in Proxmox under Datacenter, Resource Mappings, or place the machine on another host</source>
        <translation>configurala in Proxmox in Datacenter, Resource Mappings, oppure metti la macchina su un altro host</translation>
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
        <source>free a device first, add one to the mapping, or place the machine on another host</source>
        <translation>libera prima un dispositivo, aggiungine uno alla mappatura o metti la macchina su un altro host</translation>
    </message>
    <message>
        <source>VM %1 did not arrive on %2; see its tasks and HA rules in Proxmox, and migrate again</source>
        <translation>La VM %1 non è arrivata su %2; controlla i suoi task e le regole HA in Proxmox, poi migra di nuovo</translation>
    </message>
    <message>
        <source>%1 is still off. A deploy without the migration starts it where it is</source>
        <translation>%1 è ancora spenta. Un deploy senza la migrazione la avvia dove si trova</translation>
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
        <source>migrate a machine&apos;s VM to another host, and update the file</source>
        <translation>migra la VM di una macchina su un altro host e aggiorna il file</translation>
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
        <source>Deploy them first</source>
        <translation>Esegui prima il loro deploy</translation>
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
        <source>Other images are still missing; run the command without a file to list them.</source>
        <translation>Mancano ancora altre immagini; esegui il comando senza file per elencarle.</translation>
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
        <source>On the internet: %1. To limit who reaches them, set “webAccess” of the provider.</source>
        <translation>Su internet: %1. Per limitare chi li raggiunge, imposta “webAccess” del provider.</translation>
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
        <source>ports 80 and 443 of that balancer; Traefik gets the visitor&apos;s address through the PROXY protocol</source>
        <translation>le porte 80 e 443 di quel load balancer; Traefik riceve l&apos;indirizzo del visitatore tramite il protocollo PROXY</translation>
    </message>
    <message>
        <source>add a CNAME record for the load balancer. Its name changes with each redeploy; set elasticIps for a fixed address</source>
        <translation>aggiungi un record CNAME per il load balancer. Il suo nome cambia ogni volta che viene ricreato; imposta elasticIps per un indirizzo fisso</translation>
    </message>
    <message>
        <source>add A records for %1</source>
        <translation>aggiungi record A per %1</translation>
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
        <source>The castle may be deployed at “%1”, but %2 cannot be read.</source>
        <translation>Il castello potrebbe essere distribuito su “%1”, ma %2 non è leggibile.</translation>
    </message>
    <message>
        <source>The castle is deployed at “%1” (%2) and costs %3 there.</source>
        <translation>Il castello è distribuito su “%1” (%2), dove costa %3.</translation>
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
        <source>%1 is deployed in %2, where it costs %3, but the castle and its credentials now address %4. %5 If that cluster no longer exists, delete %6</source>
        <translation>%1 è distribuito in %2, dove costa %3, ma il castello e le sue credenziali ora indicano %4. %5 Se quel cluster non esiste più, elimina %6</translation>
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
        <source>These hosts were not checked: %1</source>
        <translation>Questi host non sono stati verificati: %1</translation>
    </message>
    <message>
        <source>Only the hosts of Ingresses are checked before %1 is destroyed. HTTPRoutes, IngressRoutes and wildcard hosts are not checked.</source>
        <translation>Prima di distruggere %1 vengono verificati solo gli host degli Ingress. HTTPRoute, IngressRoute e host con wildcard non vengono verificati.</translation>
    </message>
    <message>
        <source>this plan is for %1</source>
        <translation>questo piano è per %1</translation>
    </message>
    <message>
        <source>To remove the whole cluster, run</source>
        <translation>Per rimuovere l&apos;intero cluster, esegui</translation>
    </message>
    <message>
        <source>Resources of %1 may exist in %2, and are charged.</source>
        <translation>In %2 potrebbero esistere risorse di %1, che sono a pagamento.</translation>
    </message>
    <message>
        <source>Nothing that is charged exists in %1.</source>
        <translation>In %1 non esiste nulla a pagamento.</translation>
    </message>
    <message>
        <source>These resources exist in %1, and cost %2: %3.</source>
        <translation>Queste risorse esistono in %1 e costano %2: %3.</translation>
    </message>
    <message>
        <source>The cluster is destroyed, but its record could not be updated: %1</source>
        <translation>Il cluster è distrutto, ma non è stato possibile aggiornare il suo record: %1</translation>
    </message>
    <message>
        <source>Sign in with: %1</source>
        <translation>Accedi con: %1</translation>
    </message>
    <message>
        <source>The profile needs an MFA code, which Castello cannot ask for. Enter it in a terminal, and the AWS CLI keeps the session: %1</source>
        <translation>Il profilo richiede un codice MFA, che Castello non può chiedere. Inseriscilo in un terminale, e la AWS CLI conserva la sessione: %1</translation>
    </message>
    <message>
        <source>To see the reason, run: %1</source>
        <translation>Per vedere il motivo, esegui: %1</translation>
    </message>
    <message>
        <source>The AWS profile “%1” has no keys of its own; install version 2 of the AWS CLI, which Castello asks for them.</source>
        <translation>Il profilo AWS “%1” non ha chiavi proprie; installa la versione 2 della AWS CLI, a cui Castello le chiede.</translation>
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
        <source>These AWS keys may not do %1; allow it in the policy of their user or role. “castello provider policy” prints all permissions that Castello needs.</source>
        <translation>Queste chiavi AWS non possono eseguire %1; consentilo nella policy del loro utente o ruolo. “castello provider policy” stampa tutti i permessi che servono a Castello.</translation>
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
        <source>is on</source>
        <translation>è attivo</translation>
    </message>
    <message>
        <source>is off, because Traefik does not accept it</source>
        <translation>è disattivato, perché Traefik non lo accetta</translation>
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
        <source>the tags of the instance</source>
        <translation>i tag dell&apos;istanza</translation>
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
        <source>check the provider: on Proxmox VE the certificate, token, privileges and storages; at AWS the identity, quota and dry runs</source>
        <translation>verifica il provider: su Proxmox VE certificato, token, privilegi e storage; su AWS identità, quota e dry run</translation>
    </message>
    <message>
        <source>change the lab&apos;s AWS: account ID, restriction NAME (or none), quota VCPUS, sold-out TYPE (or none), requests PER-SECOND</source>
        <translation>modifica l&apos;AWS del laboratorio: account ID, restriction NOME (o none), quota VCPU, sold-out TIPO (o none), requests AL-SECONDO</translation>
    </message>
    <message>
        <source>The credentials, the quota and the dry runs pass. Creating a load balancer has no dry run, and was not checked.</source>
        <translation>Le credenziali, la quota e i dry run sono a posto. La creazione di un load balancer non ha un dry run e non è stata verificata.</translation>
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
        <source>Let’s Encrypt reached another server than this cluster at %1. cert-manager waits at least an hour before the next attempt.</source>
        <translation>Su %1 Let’s Encrypt ha raggiunto un server diverso da questo cluster. cert-manager attende almeno un&apos;ora prima del prossimo tentativo.</translation>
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
        <source>Check the name of the image, and that the cluster reaches its registry.</source>
        <translation>Controlla il nome dell&apos;immagine e che il cluster raggiunga il suo registry.</translation>
    </message>
    <message>
        <source>The registry refuses the login for %1, or the image does not exist yet.</source>
        <translation>Il registry rifiuta le credenziali per %1, oppure l&apos;immagine non esiste ancora.</translation>
    </message>
    <message>
        <source>Store a token that may read the image as “%1”, then deploy</source>
        <translation>Salva come “%1” un token che può leggere l&apos;immagine, poi esegui il deploy</translation>
    </message>
    <message>
        <source>The image %1 is private, or does not exist yet.</source>
        <translation>L&apos;immagine %1 è privata o non esiste ancora.</translation>
    </message>
    <message>
        <source>Push the site once. Then make the package public, because GitHub creates it as private, or set apps.%1.credentials.</source>
        <translation>Esegui un primo push del sito. Poi rendi pubblico il package, perché GitHub lo crea privato, oppure imposta apps.%1.credentials.</translation>
    </message>
    <message>
        <source>Flux may not push the new version: the deploy key is read-only, or the branch is protected.</source>
        <translation>Flux non può eseguire il push della nuova versione: la deploy key è di sola lettura, oppure il branch è protetto.</translation>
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
        <source>Fix what the message names; Flux tries again within five minutes.</source>
        <translation>Correggi ciò che indica il messaggio; Flux riprova entro cinque minuti.</translation>
    </message>
    <message>
        <source>Somebody suspended Flux&apos;s image automation.</source>
        <translation>Qualcuno ha sospeso l&apos;automazione delle immagini di Flux.</translation>
    </message>
    <message>
        <source>Resume it with “flux resume image”.</source>
        <translation>Riattivala con “flux resume image”.</translation>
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
        <source>New versions of %1 are not published.</source>
        <translation>Le nuove versioni di %1 non vengono pubblicate.</translation>
    </message>
    <message>
        <source>Its pods run, but do not answer on port %1.</source>
        <translation>I suoi pod sono in esecuzione, ma non rispondono sulla porta %1.</translation>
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
        <source>Write %1.</source>
        <translation>Scrivi %1.</translation>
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
        <source>%1 is an example, which is fine in the lab. Let’s Encrypt refuses it; write your own host name before a real deploy</source>
        <translation>%1 è un esempio, che va bene nel laboratorio. Let’s Encrypt lo rifiuta; scrivi il tuo nome host prima di un deploy reale</translation>
    </message>
    <message>
        <source>Let’s Encrypt issues no certificate for %1, because it is not in a public domain; use a name in a domain that you own</source>
        <translation>Let’s Encrypt non emette certificati per %1, perché non è in un dominio pubblico; usa un nome di un tuo dominio</translation>
    </message>
    <message>
        <source>Let’s Encrypt refuses e-mail addresses at %1, because it is not a public domain; write another address</source>
        <translation>Let’s Encrypt rifiuta gli indirizzi e-mail di %1, perché non è un dominio pubblico; scrivi un altro indirizzo</translation>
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
        <source>cert-manager is ordering %1. The cluster&apos;s health shows the result.</source>
        <translation>cert-manager sta richiedendo %1. Lo stato del cluster mostra il risultato.</translation>
    </message>
    <message>
        <source>Site files</source>
        <translation>File del sito</translation>
    </message>
    <message>
        <source>Add the Containerfile, nginx.conf and the workflow to the repository of %1, and push to %2.</source>
        <translation>Aggiungi Containerfile, nginx.conf e il workflow al repository di %1, ed esegui il push su %2.</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Immagine</translation>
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
        <source>Point %1 at your tunnel.</source>
        <translation>Fai puntare %1 al tuo tunnel.</translation>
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
        <source>Give it write access, so that Flux can commit each new version.</source>
        <translation>Concedile l&apos;accesso in scrittura, così Flux può fare il commit di ogni nuova versione.</translation>
    </message>
    <message>
        <source>retry every failed certificate order now, or order one certificate, such as blog/blog-tls</source>
        <translation>ripeti ora ogni richiesta di certificato fallita, oppure richiedi un certificato, come blog/blog-tls</translation>
    </message>
    <message>
        <source>add an image to the lab&apos;s registry, as a site&apos;s workflow would</source>
        <translation>aggiungi un&apos;immagine al registry del laboratorio, come farebbe il workflow di un sito</translation>
    </message>
    <message>
        <source>The lab&apos;s registry has %1.</source>
        <translation>Il registry del laboratorio contiene %1.</translation>
    </message>
    <message>
        <source>Image: %1</source>
        <translation>Immagine: %1</translation>
    </message>
</context>
<context>
    <name>castello::TextPanel</name>
    <message>
        <source>Text of the castle</source>
        <translation>Testo del castello</translation>
    </message>
    <message>
        <source>Tab indents. Escape, then Tab leaves the text.</source>
        <translation>Tab rientra il testo. Esc, poi Tab per uscire dal testo.</translation>
    </message>
    <message>
        <source>The drawing shows the last readable version. Line %1: %2</source>
        <translation>Il disegno mostra l&apos;ultima versione leggibile. Riga %1: %2</translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation>Riga %1, colonna %2</translation>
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
        <source>Light or dark, as the system is</source>
        <translation>Chiaro o scuro, come il sistema</translation>
    </message>
    <message>
        <source>Dark text on a light ground</source>
        <translation>Testo scuro su fondo chiaro</translation>
    </message>
    <message>
        <source>Light text on a dark ground</source>
        <translation>Testo chiaro su fondo scuro</translation>
    </message>
</context>
<context>
    <name>castello::Tls</name>
    <message>
        <source>The private key cannot be read; give an unencrypted PEM key (RSA, EC or Ed25519).</source>
        <translation>La chiave privata non si può leggere; indica una chiave PEM non cifrata (RSA, EC o Ed25519).</translation>
    </message>
    <message>
        <source>The certificate cannot be read; give it as PEM.</source>
        <translation>Il certificato non si può leggere; indicalo in formato PEM.</translation>
    </message>
    <message>
        <source>The look at %1 was cancelled.</source>
        <translation>Il controllo di %1 è stato annullato.</translation>
    </message>
</context>
<context>
    <name>castello::TofuCommand</name>
    <message>
        <source>Writes the castle as Terraform code, which takes over the machines that live</source>
        <translation>Scrive il castello come codice Terraform, che importa le macchine esistenti</translation>
    </message>
    <message>
        <source>Folder of the OpenTofu project</source>
        <translation>Cartella del progetto OpenTofu</translation>
    </message>
    <message>
        <source>Looking at what lives, for the OpenTofu project…</source>
        <translation>Ricerca delle macchine esistenti, per il progetto OpenTofu…</translation>
    </message>
    <message>
        <source>The OpenTofu project lies in %1; begin with its README.md.</source>
        <translation>Il progetto OpenTofu è in %1; comincia dal suo README.md.</translation>
    </message>
    <message>
        <source>It is for the lab: after “tofu init”, run “castello lab exec -- tofu plan” there.</source>
        <translation>È per il lab: dopo “tofu init”, esegui lì “castello lab exec -- tofu plan”.</translation>
    </message>
    <message>
        <source>Somebody changed these files, so they stay as they are: %1.</source>
        <translation>Qualcuno ha modificato questi file, che quindi restano come sono: %1.</translation>
    </message>
    <message>
        <source>E&amp;xport as OpenTofu project…</source>
        <translation>Esporta come progetto OpenTo&amp;fu…</translation>
    </message>
</context>
<context>
    <name>castello::TopBar</name>
    <message>
        <source>Mode</source>
        <translation>Modalità</translation>
    </message>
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
</context>
<context>
    <name>castello::UsageChart</name>
    <message>
        <source>Usage over time; the arrow keys choose the moment</source>
        <translation>Utilizzo nel tempo; le frecce scelgono il momento</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>times</comment>
        <translation>da %1 a %2</translation>
    </message>
    <message>
        <source>Values of %1</source>
        <translation>Valori di %1</translation>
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
        <source>Shows the last day&apos;s usage of machines, pods and claims.</source>
        <translation>Mostra l&apos;utilizzo di macchine, pod e claim nell&apos;ultimo giorno.</translation>
    </message>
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
        <source>Claims</source>
        <translation>Claim</translation>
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
        <source>Nothing of this kind was measured.</source>
        <translation>Non è stato misurato nulla di questo tipo.</translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation>Che cosa è elencato</translation>
    </message>
    <message>
        <source>Order</source>
        <translation>Ordine</translation>
    </message>
</context>
<context>
    <name>castello::Validate</name>
    <message>
        <source>Nothing in Proxmox can be called “%1”; write the name as Proxmox shows it</source>
        <translation>In Proxmox nulla può chiamarsi “%1”; scrivi il nome come lo mostra Proxmox</translation>
    </message>
</context>
<context>
    <name>castello::VerdictBox</name>
    <message>
        <source>4  Check</source>
        <translation>4  Verifica</translation>
    </message>
    <message>
        <source>Commands that &amp;give the missing rights</source>
        <translation>Comandi che &amp;danno i permessi mancanti</translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation>Verifica di nuov&amp;o</translation>
    </message>
    <message>
        <source>Proxmox VE %1 has what a deploy needs, and the token has the rights.</source>
        <translation>Proxmox VE %1 ha quello che serve a un deploy, e il token ha i permessi.</translation>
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
        <source>Run these as root in a shell of a host, then check again. They may be run twice.</source>
        <translation>Da eseguire come root in una shell di un host; poi verifica di nuovo. Si possono eseguire due volte.</translation>
    </message>
</context>
<context>
    <name>castello::VersionsCommand</name>
    <message>
        <source>Check for ne&amp;wer versions</source>
        <translation>Cerca n&amp;uove versioni</translation>
    </message>
    <message>
        <source>Asks the Image Factory for new releases of Talos, and tells what the castle can be upgraded to</source>
        <translation>Chiede all’Image Factory le nuove release di Talos, e dice a cosa si può aggiornare il castello</translation>
    </message>
    <message>
        <source>Asking the Image Factory…</source>
        <translation>Richiesta all’Image Factory…</translation>
    </message>
    <message>
        <source>Edit the versions</source>
        <translation>Modifica le versioni</translation>
    </message>
</context>
<context>
    <name>castello::VmSteps</name>
    <message>
        <source>the task of an interrupted run to end</source>
        <translation>in attesa che termini il task di un&apos;esecuzione interrotta</translation>
    </message>
    <message>
        <source>%1 is nothing that Proxmox VE does</source>
        <translation>%1 non è un&apos;operazione di Proxmox VE</translation>
    </message>
    <message>
        <source>VM %1 is gone; plan again</source>
        <translation>la VM %1 non c&apos;è più; rifai il piano</translation>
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
        <source>Files of the site “%1”</source>
        <translation>File del sito “%1”</translation>
    </message>
    <message>
        <source>These files are written into %1.</source>
        <translation>Questi file vengono scritti in %1.</translation>
    </message>
    <message>
        <source>Write the files</source>
        <translation>Scrivi i file</translation>
    </message>
    <message>
        <source>Replace %1</source>
        <translation>Sostituisci %1</translation>
    </message>
    <message>
        <source>Create %1</source>
        <translation>Crea %1</translation>
    </message>
    <message>
        <source>Show the changes of</source>
        <translation>Mostra le modifiche di</translation>
    </message>
    <message>
        <source>Changes of the file</source>
        <translation>Modifiche del file</translation>
    </message>
    <message>
        <source>The files are in %1. Commit and push them to publish the site.</source>
        <translation>I file sono in %1. Esegui commit e push per pubblicare il sito.</translation>
    </message>
</context>
<context>
    <name>castello::WelcomePage</name>
    <message>
        <source>Welcome</source>
        <translation>Benvenuto</translation>
    </message>
    <message>
        <source>Draw a Kubernetes cluster, see what it means, deploy it.</source>
        <translation>Disegna un cluster Kubernetes, guarda che cosa comporta, fai il deploy.</translation>
    </message>
    <message>
        <source>New here? Rehearse the sample: six machines come up in a simulated data centre on this computer. Nothing leaves it, and no account is needed.</source>
        <translation>È la prima volta? Prova l&apos;esempio: sei macchine si avviano in un data center simulato su questo computer. Nulla ne esce e non serve alcun account.</translation>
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
        <source>%1 is not there any more</source>
        <translation>%1 non c&apos;è più</translation>
    </message>
    <message>
        <source>Take %1 off this list; the file stays</source>
        <translation>Togli %1 da questo elenco; il file resta</translation>
    </message>
    <message>
        <source>&amp;Back to %1</source>
        <translation>&amp;Torna a %1</translation>
    </message>
    <message>
        <source>Rehearse the &amp;sample</source>
        <translation>&amp;Prova l&apos;esempio</translation>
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
        <source>Workbench</source>
        <translation>Area di lavoro</translation>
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
</context>
<context>
    <name>castello::YamlSchema</name>
    <message>
        <source>“%1” is not what its tag !!%2 says; correct one of them</source>
        <translation>“%1” non è ciò che dice il suo tag !!%2; correggi uno dei due</translation>
    </message>
    <message>
        <source>The tag “%1” is not known here; remove it</source>
        <translation>Il tag “%1” qui non è noto; eliminalo</translation>
    </message>
</context>
<context>
    <name>castello::YamlTab</name>
    <message>
        <source>Text of the file</source>
        <translation>Testo del file</translation>
    </message>
    <message>
        <source>Open in Code</source>
        <translation>Apri in Codice</translation>
    </message>
</context>
<context>
    <name>castello::cli</name>
    <message>
        <source>%1 exists; name a file that does not</source>
        <translation>%1 esiste; indica un file che non esiste</translation>
    </message>
    <message>
        <source>Wrote %1 with the identity %2. Change addresses, hosts and storages to yours, then: castello validate %1</source>
        <translation>Scritto %1 con l&apos;identità %2. Adatta indirizzi, host e storage ai tuoi, poi: castello validate %1</translation>
    </message>
    <message>
        <source>The files of %1 lie in %2; secret ones are encrypted for its operators.</source>
        <translation>I file di %1 si trovano in %2; quelli segreti sono cifrati per i suoi operatori.</translation>
    </message>
    <message>
        <source>Rehearsal of %1: simulated machines behind the real protocols, at %2 times real time. Nothing leaves this computer.</source>
        <translation>Prova di %1: macchine simulate dietro i protocolli reali, %2 volte più veloci del reale. Nulla lascia questo computer.</translation>
    </message>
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
        <source>
Stopping; what runs is brought to a safe point. Press again to end at once.
</source>
        <translation>
Arresto in corso; quanto è in esecuzione viene portato a un punto sicuro. Premi di nuovo per terminare subito.
</translation>
    </message>
    <message>
        <source>nobody is there to ask; nothing was done. Add --yes to go ahead</source>
        <translation>non c&apos;è nessuno a cui chiedere; non è stato fatto nulla. Aggiungi --yes per procedere</translation>
    </message>
    <message>
        <source>nothing was done</source>
        <translation>non è stato fatto nulla</translation>
    </message>
    <message>
        <source>nothing was typed; nothing was stored</source>
        <translation>non è stato scritto nulla; non è stato salvato nulla</translation>
    </message>
    <message>
        <source>Passphrase of the key file:</source>
        <translation>Passphrase del file delle chiavi:</translation>
    </message>
    <message>
        <source>The same again, for the new file:</source>
        <translation>Di nuovo la stessa, per il nuovo file:</translation>
    </message>
    <message>
        <source>the two passphrases differ; nothing was stored</source>
        <translation>le due passphrase sono diverse; non è stato salvato nulla</translation>
    </message>
    <message>
        <source>that would make %1 wrong; nothing was written</source>
        <translation>così %1 diventerebbe errato; non è stato scritto nulla</translation>
    </message>
    <message>
        <source>%1 asks for the second factor of %2: six digits, or a recovery key (not shown):</source>
        <translation>%1 chiede il secondo fattore di %2: sei cifre, o una chiave di recupero (non mostrata):</translation>
    </message>
    <message>
        <source>Left alone, because a person or another castle wrote or changed them: %1. Generate into another folder, or delete them to get them anew.</source>
        <translation>Non toccati, perché una persona o un altro castello li ha scritti o modificati: %1. Genera in un’altra cartella, oppure cancellali per farli rigenerare.</translation>
    </message>
    <message>
        <source>No longer part of the castle; delete them if you do not need them: %1.</source>
        <translation>Non fanno più parte del castello; cancellali se non ti servono: %1.</translation>
    </message>
    <message>
        <source>the output is incomplete, because it could not be written: %1</source>
        <translation>l’output è incompleto, perché non è stato possibile scriverlo: %1</translation>
    </message>
</context>
</TS>
