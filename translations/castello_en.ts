<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>AttentionChip</name>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n needs attention</numerusform>
            <numerusform>%n need attention</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Canvas</name>
    <message>
        <source>Castle</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>CanvasWorld</name>
    <message>
        <source>Items in view</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>CountStepper</name>
    <message numerus="yes">
        <source>%n machine(s) in %1</source>
        <translation>
            <numerusform>%n machine in %1</numerusform>
            <numerusform>%n machines in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove a machine from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a machine to %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>EmptyState</name>
    <message>
        <source>An empty castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This text cannot be read as a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Problems shows what is wrong. Fix it in the text, and the castle is drawn here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One host, three control planes, two workers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Small cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connects to your server and draws its hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From my %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Begin in one of these ways (Enter takes the first), or click the tiles of the palette.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>FlowSwitches</name>
    <message>
        <source>Lines to show</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>Minimap</name>
    <message>
        <source>Overview of the canvas</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>PendingChip</name>
    <message>
        <source>Not deployed yet:  %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard an edit that is not deployed</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>QAbstractSpinBox</name>
    <message>
        <source>&amp;Select All</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Step up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Step &amp;down</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>QLineEdit</name>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select All</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>QPlatformTheme</name>
    <message>
        <source>OK</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>QWidgetTextControl</name>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy &amp;Link Location</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Paste</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select All</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>ZoomBar</name>
    <message>
        <source>Zoom</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%L1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to 100 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fit</source>
        <comment>zoom so that all is in view</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring all into view</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::AboutDialog</name>
    <message>
        <source>About Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draws, deploys and destroys Kubernetes clusters of Talos Linux on %1.

It sends nothing about you anywhere. Licence: Apache 2.0.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::AccessCommands</name>
    <message>
        <source>Show the &amp;log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Follows the most relevant log of the selection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;nsole</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the screen of the machine or host in the provider&apos;s web interface</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Shell in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runs sh in a pod of the workload, in your terminal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open in the browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the application&apos;s address, or forwards a port to the workload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lon&amp;ghorn UI…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forwards a port to Longhorn&apos;s web interface, and opens it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Traefik&apos;s dashboard…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forwards a port to Traefik&apos;s dashboard, and opens it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop &amp;forwarding</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Closes every port that is forwarded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select an application, or a workload in Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a machine or an application, or a service or workload in Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A terminal needs the castle&apos;s file: save it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Switch on “Dashboard” in the inspector of the ingress, and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No port is forwarded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab runs no pods of Helm charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shell in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No terminal was found; TERMINAL in the environment may name one. Run this in yours:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forward a port to %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until you stop it or close the castle, every user and program of this computer reaches it, also where it has no login. Nobody on the network does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forwarding a port to %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 forwards to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sto&amp;p forwarding</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::AddressRange</name>
    <message>
        <source>“%1” is not a range; write the first and the last address, for example 192.168.1.155-192.168.1.179</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The range “%1” ends before it starts; write %2-%3</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Adoption</name>
    <message>
        <source>VMs at %1 cannot be adopted; deploy the machine anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>see that the castle&apos;s credentials may read it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>put it into the pool %1 in Proxmox, where the castle&apos;s machines are</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Age</name>
    <message>
        <source>the age file is damaged or was changed (%1); take an undamaged copy from Git or a backup</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::AmountField</name>
    <message>
        <source>Unit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>mixed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasCommands</name>
    <message>
        <source>One machine &amp;more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adds a machine to the selected group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One machine &amp;less</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes a machine from the selected group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place on &amp;host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the host with the arrows, then press Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renames the selected item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes the selected items from the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select &amp;all</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Selects everything on the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select machines first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select something first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Du&amp;plicate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicates the selected items</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the machine&apos;s VM, or the host, in the provider&apos;s own web interface</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Find…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds an item on the canvas by its name, address or %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;onnect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draws a line. Choose its other end with the arrows, then press Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select ne&amp;xt line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Selects a line of the item, so that you can delete it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cu&amp;t</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moves the selected items to the clipboard, as YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies the selected items to the clipboard, as YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pa&amp;ste</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adds the items that are on the clipboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select machines, a network, an application, Traefik or Longhorn first</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasGestures</name>
    <message>
        <source>Drop it on a host</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasKeys</name>
    <message>
        <source>Line from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasView</name>
    <message>
        <source>Canvas</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasViewModel</name>
    <message numerus="yes">
        <source>Align %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Align %Ln item</numerusform>
            <numerusform>Align %Ln items</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Distribute %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Distribute %Ln item</numerusform>
            <numerusform>Distribute %Ln items</numerusform>
        </translation>
    </message>
    <message>
        <source>Lay out automatically</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CastleMonitor</name>
    <message>
        <source>Checking the castle…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (lab time)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not monitored while the castle has errors.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ChannelSocket</name>
    <message>
        <source>The stream from %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not answer with a WebSocket; is a proxy in between?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection to %1 ended before its command did.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” could not be run in %2; small images have no shell and no tools.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Port %1 of %2 does not answer.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ChoiceField</name>
    <message>
        <source>mixed</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Cidr</name>
    <message>
        <source>“%1” is not a network; write address and prefix length, for example 192.168.1.0/24</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is an address inside a network; the network itself is written %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ClearSecrets</name>
    <message>
        <source>a private key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an age identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Proxmox API token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an access token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a password in an address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There seems to be %1 in clear here; take it out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an AWS access key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castle files go to Git. Keep secrets in the key store and name the entry here. A secret that was committed must be replaced. In a patch, write $(secret:patch-NAME).</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CodePrompt</name>
    <message>
        <source>no code was given</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CommandBox</name>
    <message>
        <source>Copy the commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copied</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CommandModel</name>
    <message>
        <source>%1, not available: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not available now</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CommandPalette</name>
    <message>
        <source>Commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search for a command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commands found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No command matches “%1”. Try fewer letters.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a command, a machine, an application or a setting</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Crypto</name>
    <message>
        <source>the cryptographic library failed; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the other side&apos;s key is of low order; make a new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data was changed or belongs to another key</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Deadline</name>
    <message numerus="yes">
        <source>no answer within %n second(s)</source>
        <translation>
            <numerusform>no answer within %n second</numerusform>
            <numerusform>no answer within %n seconds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::DeployOutlook</name>
    <message>
        <source>Check the impact</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What Deploy will do</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DesktopNotifier</name>
    <message>
        <source>Show</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Diagnosis</name>
    <message>
        <source>The host&apos;s processor does not offer virtualisation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Switch on VT-x or AMD-V in the host&apos;s firmware; of a host that is a VM itself, allow nested virtualisation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host has not enough free memory for this VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop something there, or give the machine less memory or another host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host does not reach the internet, or has no DNS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Something between the host and the internet shows a certificate of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Have the host trust that authority, or set “imageTransfer: upload”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine cannot sync its clock, so it cannot join the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s network is not complete: no gateway or no DNS server answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare gateway and DNS of its network in the castle with what is there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not start: its image cannot be fetched, or the control planes do not reach each other.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machines reach the internet (registry.k8s.io) and each other (TCP 2379 and 2380).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The network of the pods does not start: the images of the CNI cannot be fetched, or none is installed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machine reach the internet (ghcr.io); where “cni: none” is set, install yours.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s image lacks the system extension iscsi-tools, which Longhorn needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy the machine and deploy again: it is made from the castle&apos;s own image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No disk of the machine fits the volume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not answer at its planned address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine took its config and did not come back with it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The control planes run, and the endpoint&apos;s address does not answer from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual address must lie in the control planes&apos; network, and this computer must have a way there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a machine first, or relax the budget of the pod that is named.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine does not shut down: something is still being unmounted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cause is not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The service of a system extension does not start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux did not reconcile in time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The step&apos;s last message is from Flux. Often something external is missing: an image, a DNS name that points to the castle, a free address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The endpoint leads to a server that shows a certificate for another name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that its name leads to this castle&apos;s control planes, and that each of them runs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos names the service and what it lacks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the VM has the data disk, with the size that the castle says.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the VM&apos;s console. If Talos shows no address or a different one, its network or VLAN is wrong. If it keeps rebooting, the CPU type is too old.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos says there what it waits for. A worker waits for the first control plane.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look at its console; run again when it has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the step&apos;s messages and the VM&apos;s console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix that, or set “imageTransfer: upload”: then this computer fetches the image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let it reach a time server (UDP 123; since Talos v1.14 also TCP 4460), or name one of yours under “ntp” of its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM does not run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody switched it off, or its host ran out of memory; deploy again to start it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An image cannot be pulled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machine reach the registry that is named, or check its mirror (cluster.registryMirrors) with authority and login (sources).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A service or container fails on the machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its last messages are shown; check the castle&apos;s patches, sysctls and memory first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Images are still being pulled, or containers made.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run again to wait on; a mirror nearby (cluster.registryMirrors) makes it quicker.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No control plane is up yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What each part waits for is shown; “talosctl logs” and “talosctl dmesg” say more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes does not start on the machine; often its images cannot be fetched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machine reach the internet (registry.k8s.io, ghcr.io), or give it a mirror (cluster.registryMirrors).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The registry has no image of this name and tag.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the image where it is written, in the castle or in Git, or push it to the registry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The registry refuses the image: it is private, or its name is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the name; a private image needs a login (sources) or an imagePullSecret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container was killed because it ran out of memory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise its memory limit, or give the machine more memory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container needs a Secret or ConfigMap that is not there, or may not run as its user.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add what the message names to the workloads repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container exits right after it starts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pod waits for a volume that nobody provides.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the claim names a storage class that exists, and that Longhorn is healthy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine has room for the pod, or those that have are cordoned or tainted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lower its requests, uncordon a machine, or add a worker.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pod Security forbids these pods in their namespace.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let them ask for less, or make the namespace privileged (privileged: true in a chart).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Git server refuses the cluster&apos;s key, or shows another key of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster does not reach the Git repository or its branch.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the Git server is up, and that the machines&apos; DNS and gateway lead there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is in Git cannot be applied.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What Flux applied did not become ready in time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods cannot be evicted: it would violate a PodDisruptionBudget.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix its settings or its image. The log of its previous run says why it exits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Register the cluster&apos;s deploy key at the repository, then deploy. This command prints the key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the file that the message names, or revert the last commit. This command checks the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the workload that the message names, then reconcile</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DiagramCommands</name>
    <message>
        <source>&amp;Hide addresses in pictures</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leaves addresses and the names of hosts and repositories out of exported diagrams</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves the diagram as SVG, PNG or PDF</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy as image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies the diagram to the clipboard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The diagram is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Traffic lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;GitOps lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Storage lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Network lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows or hides these lines of the diagram</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export the diagram</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The diagram was saved as %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The diagram was copied as an image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Export the diagram…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DifferenceView</name>
    <message>
        <source>Differences, line by line</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DocumentSession</name>
    <message>
        <source>castle</source>
        <comment>name of a new castle: small letters, digits, dashes</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit text</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DrawingCommands</name>
    <message>
        <source>A&amp;rrange automatically</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gives every item its automatic place; one step of undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Align &amp;left edges</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts the selected items below each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Align &amp;top edges</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts the selected items beside each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Distribute evenly</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gives the selected items equal gaps from left to right</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zoom &amp;in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes the drawing larger</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zoom &amp;out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes the drawing smaller</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Fit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the whole castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the drawing at 100 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select several items first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Actual size</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DrillModel</name>
    <message>
        <source>What</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Over time</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DrillPanel</name>
    <message>
        <source>Deploy to the lab; then cut a host&apos;s power or crash a machine here, and see what the cluster makes of it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Report of the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cut a host&apos;s power</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Crash a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill a machine&apos;s disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renumber by DHCP</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is up during the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Quorum, replicas and applications are shown here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host or machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The report follows when everything is up again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The drill was not carried out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab breaks something and repairs it after a while. Nothing real is touched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lose etcd and recover</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab plays no drills in a cloud.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the run to end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drills run in the lab only: choose it as the target, and deploy there.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Engine</name>
    <message>
        <source>a VM that the token may not see</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 was destroyed in an interrupted run; disks with its VMID are still there: %3. %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an interrupted run was to make VM %1 on %2, and there is one that the token may not see. If it is locked it is a remnant: have an administrator run qm unlock %1 and qm destroy %1 there</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::EngineExecutor</name>
    <message>
        <source>the secrets bundle %1 is gone; restore it from Git: without it nobody can talk to these machines</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::EnvironmentKeyStore</name>
    <message>
        <source>set the environment variable %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::EventsModel</name>
    <message>
        <source>Warning: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Object</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reason</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Message</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lab time</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::EventsPanel</name>
    <message>
        <source>Events from the provider, Talos, Kubernetes, Flux and Longhorn are kept for a week.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter the events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only warnings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The whole event</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ExportCommands</name>
    <message>
        <source>Save all files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the Talos configs and Flux manifests, with their secrets encrypted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the talosconfig…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the secret file that talosctl needs to reach the machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a bug report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collects the log and the cluster&apos;s state without secrets, and shows them before saving</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the Flux repository…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds what would fail or be slow if a new cluster started from the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose where to create the folder of generated files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writing the files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the talosconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bug report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collecting the report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the whole report. Secrets were removed; the names and addresses of your machines and servers were not. Castello does not send it anywhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the workloads repository…</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n finding(s) in %1</source>
        <translation>
            <numerusform>%n finding in %1</numerusform>
            <numerusform>%n findings in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Checked: %1, %2.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ExtensionsDialog</name>
    <message>
        <source>Extensions of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines that already run get a change by a rolling upgrade.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extensions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle is offline, so this is Castello&apos;s own list.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asking the Image Factory…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory&apos;s list for Talos %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory did not answer, so this is Castello&apos;s own list.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not in this list</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FieldRow</name>
    <message>
        <source>Reset %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back to %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only here; %1 in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>inherited from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name of the disk</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FileCommands</name>
    <message>
        <source>&amp;New castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts an empty castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens a copy of the sample castle, ready to rehearse</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves a copy with an identity of its own, so that it claims no machine of this one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Closes the castle and shows the welcome page</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle was not opened.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>castle</source>
        <comment>name of a new castle: small letters, digits, dashes</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castles (*.castle.yaml *.yaml *.yml)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the changes to “%1”?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is not saved is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle was not saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This copy has an identity of its own: the machines of the original stay the original&apos;s, and deploying this one makes new ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>what failed; why</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New from the sa&amp;mple</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save a text that cannot be read as a castle?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” holds a castle that can be read, and would be replaced. Nothing can be deployed from the text as it is; the problems say where it is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Save anyway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace “%1”?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle in that file is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replace it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave “%1” while its run is in progress?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The run continues in the background. The next castle cannot be deployed until it has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Leave</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stay</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FileGuard</name>
    <message>
        <source>“%1” is not there any more. Save to write it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was changed by another program.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;mpare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file and what is drawn here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lines with − are only in the file, lines with + are only here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load, dropping mine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was changed by another program, and here too. Which version do you want to keep?</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FileOwner</name>
    <message>
        <source>Show in Design</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This file belongs to</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message>
        <source>Edits since the last deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its other files</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FilePage</name>
    <message>
        <source>Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is shown of the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts the placeholders back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows this file with the real keys, after you confirm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hide &amp;secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reveal &amp;secrets…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Whole file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare: deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare: on disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not compare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Previous change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Editable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) changed</source>
        <translation>
            <numerusform>%n line changed</numerusform>
            <numerusform>%n lines changed</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::FileTree</name>
    <message>
        <source>Files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a file or a line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All</source>
        <comment>files</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed %1</source>
        <comment>files</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save all files…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FileTreeModel</name>
    <message>
        <source>holds secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>removed</source>
        <comment>a file</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FindBar</name>
    <message>
        <source>Find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Text to find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Previous match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next match</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close the search</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find in the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n hits</source>
        <comment>of a search</comment>
        <translation>
            <numerusform>%n hits</numerusform>
            <numerusform>%n hits</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::FindingCard</name>
    <message>
        <source>Error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Flux</name>
    <message>
        <source>Flux cannot read from “%1”; write gitops.workloads.remote as ssh://git@HOST/OWNER/NAME or https://….</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what was fetched as Flux %1 is something else; see that no proxy stands between</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no release %1 of Flux; correct versions.flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux %1 cannot be fetched from %2 now; try again later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has %1 but locks no version of it; set %2.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FluxCommands</name>
    <message>
        <source>Reconciles the selected part, or everything, with the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspends reconciliation of the selected part, or of everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux manages nothing yet: deploy first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconciled: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspended: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resumed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux has not answered yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for Flux…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Compare the cluster with Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows how the selected part, or everything Flux manages, differs from the workloads repository; changes nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster differs from Git:
%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In sync with Git, as far as compared:
%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Flux reconcile</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux susp&amp;end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux resu&amp;me</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resumes the selected part, or everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In sync with Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Gestures</name>
    <message>
        <source>A host stands by itself; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add host %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A network stands by itself; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add network %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines go onto a host, a network or the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Control planes already exist; change their count</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Add %n control plane(s)</source>
        <translation>
            <numerusform>Add %n control plane</numerusform>
            <numerusform>Add %n control planes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Add %n worker(s)</source>
        <translation>
            <numerusform>Add %n worker</numerusform>
            <numerusform>Add %n workers</numerusform>
        </translation>
    </message>
    <message>
        <source>There can be only one of these</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cluster has one group of control planes; change how many they are</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is there already; there can be one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A load balancer hands out addresses of a network; add one first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” has no free address left for a load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add ingress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Both repositories are there already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only machines are connected to a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>That is not a network; end the connection on one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is connected to “%2” already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not connected to “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disconnect %1 from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only a group of machines has a number</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>A group has up to %n machine(s)</source>
        <translation>
            <numerusform>A group has up to %n machine</numerusform>
            <numerusform>A group has up to %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>Set %1 to %2</source>
        <comment>a group to a number of machines</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only machines go on a host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no provider “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is on %2 already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle itself cannot be removed; make a new one instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Remove %n item(s)</source>
        <translation>
            <numerusform>Remove %n item</numerusform>
            <numerusform>Remove %n items</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Duplicate %n item(s)</source>
        <translation>
            <numerusform>Duplicate %n item</numerusform>
            <numerusform>Duplicate %n items</numerusform>
        </translation>
    </message>
    <message>
        <source>Add application %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add chart %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Gateway API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add metrics-server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add monitoring</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a small cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cloud stands by itself; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has a cloud already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a frame</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The clipboard has no items of a castle. Copy items, or YAML with one of these keys: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The clipboard cannot be pasted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only machines, networks, components, applications and charts can be copied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle already has these items, and can have only one of each</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Paste %n item(s)</source>
        <translation>
            <numerusform>Paste %n item</numerusform>
            <numerusform>Paste %n items</numerusform>
        </translation>
    </message>
    <message>
        <source>A Helm chart gets its host names and volumes from its values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines connect to a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A network connects to machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik routes a host name to an application or to Monitoring</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn provides volumes to applications</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Monitoring connects to Traefik for a host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An application connects to Traefik for a host name, or to Longhorn for a volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already has the host name %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Route a host name to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a volume to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill in every field</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove a line of %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Git</name>
    <message>
        <source>%1 holds secrets and must be encrypted before it goes into Git</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::HealthModel</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For</source>
        <comment>how long</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::HealthPanel</name>
    <message>
        <source>Hosts, machines, services, volumes and applications are listed here, with what is wrong and what to do.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter the health list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Actions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cause, consequence and remedy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing matches the filter.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a row for details and actions.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Since: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>First seen: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show on the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By root cause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All items</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::HelpBox</name>
    <message>
        <source>From %1 to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Default: %1.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::HistoryModel</name>
    <message>
        <source>Destroy</source>
        <comment>a run that was</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy</source>
        <comment>a run that was</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n step(s)</source>
        <translation>
            <numerusform>%1 of %n step</numerusform>
            <numerusform>%1 of %n steps</numerusform>
        </translation>
    </message>
    <message>
        <source>complete</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cancelled</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>active</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>interrupted</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2 longer)</source>
        <comment>compared with the run before</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2 shorter)</source>
        <comment>compared with the run before</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>When</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What</source>
        <comment>kind of run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Steps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duration</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>verification failed</source>
        <comment>outcome of a run</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::HistoryPanel</name>
    <message>
        <source>The last run did not finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume checks the state, shows what is left, asks, and continues.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No run yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every deploy and destroy of this castle is kept here, with how long each step took.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Earlier runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Http</name>
    <message>
        <source>%1 redirects in a loop; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has no address yet</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::IdentityCommands</name>
    <message>
        <source>Copy my age identit&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts the key that opens your castles&apos; secrets on the clipboard, to keep it in a safe place</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An age identity was made for you and is in %1 only. It opens the secrets of your castles: whoever loses it loses them. Keep a copy, for example in a password manager.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the &amp;identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your age identity is on the clipboard: paste it where it is safe, then copy something else.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no age identity in %1 yet: connecting to %2 makes one.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Import</name>
    <message>
        <source>has no counterpart in a castle; a patch may say it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle brings no pod network; have Flux install yours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle has further networks of its own; add one, and addresses in it to the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VM has plain cards: bonds, bridges and VLANs are the host&apos;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no address of a Kubernetes API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the API of a castle has port 6443</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a step of a JSON patch that is no merge: %1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name the file %1 as well, to take it along</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no YAML: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has no counterpart in a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a secret in clear: make a new one in Proxmox, and keep it with castello secret set %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no address; castles have static ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>belongs to the old hardware; the castle says disks and networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no part of a machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>may be a secret, and a castle is no place for one; look at it, and write a patch if it is none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine has one address in each network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle has the default route only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is nested too deep</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle has %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no name of a host</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n core(s)</source>
        <translation>
            <numerusform>%n core</numerusform>
            <numerusform>%n cores</numerusform>
        </translation>
    </message>
    <message>
        <source>disks %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file says it; names speak for it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file says it, nor does a name; look at it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a DHCP server lent them, and they are static now; keep it from giving them to others</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was encrypted, and stands in the castle in clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMIDs of a group follow its addresses; a VM that is adopted keeps its own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file tells it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>some machines have it, and all get it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine has this address; where a load balancer has it, set loadBalancer instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is one machine&apos;s own address, and gone with it; the castle has one for all control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s endpoint is the virtual address; this one stays in the certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file tells its size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file tells a static one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the newest that has the settings where these files have them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the configs are most like it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the configs have documents of a later Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello makes castles of v1.%1 to v1.%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not run it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image has %1, which a castle has for Longhorn; set the version that runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle says this in a way of its own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is not built into the image of a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was encrypted, and a castle is in clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a template; render it, and import what comes of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is none of the files that are imported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no part of the Terraform project that has the VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is Terraform as JSON; name the state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only what stands in clear is read: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is encrypted, and no key at hand opens it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lies in a vault</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is an expression of a template; import what it renders to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no talenv.yaml that can be read gives %1 a value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 says otherwise, and goes first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no machine of the living cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has this address too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are several clusters: %1. Name the files of one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files have more than %1 machines; import a part of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 is nested deeper than %2 levels; take locals for its parts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 is no Terraform: %2 was expected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“=” or “{”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the “}” of this block</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value is not of the type that is needed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no member or item “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1.%2 is known after an apply only; name the state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the result is no number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not declared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not work out %1(); name the state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1() does not take these arguments</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a closing quotation mark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a line “%1” below</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>n, r, t, u, &quot; or \ after the \</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is too large or too deep</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: a machine has more than %2 documents and patches; import fewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has every value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be imported: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no machine in these files; name Talos machine configs, a talconfig.yaml or topf.yaml, or a Terraform project or state with VMs of Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine could be read:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Left out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>for a second family set cluster.dualStack, and ipv6 of the network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>may have extensions that a castle&apos;s image lacks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a template whose line %1, {{ %2 }}, is not worked out; import what “topf render” writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no role of Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is of another cluster, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>names none of its contexts; choose one with “talosctl config context”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>other files tell the machines; to ask the machines themselves, import --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this config is of a role, and no file tells its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>other files tell the config of its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a patch of which no file says whose it is; it can be named in patches of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by its name a layer of every machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by its name a layer of the control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>by its name a layer of the workers</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n variable(s)</source>
        <translation>
            <numerusform>%n variable</numerusform>
            <numerusform>%n variables</numerusform>
        </translation>
    </message>
    <message>
        <source>no program is run; for its machines import --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the address of none of the VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not among the files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not on this computer; name the state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file gives var.%1 a value; name the .tfvars</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its sources are not among the files; name the folder that holds both, or the state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no VM, and is not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Terraform project is too much to work out; import what “tofu show -json” prints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is one of several files of variables; name only the one that counts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a .tfvars has plain values only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be imported: line %2 is no JSON; write it anew with “tofu show -json”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is an encrypted state; import what “tofu show -json” prints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a state without a VM of Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is larger than %1 MiB, which is the most that is imported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The import was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is a link that is not followed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are more than %1 files or %2 MiB; name the folder of one cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no file that can be read; name the files to import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane answers; only those have the cluster&apos;s secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is sensitive, or not known without Terraform</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has a login in it, and a castle is no place for one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle would be larger than %1 MiB; import without the largest patches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle&apos;s installer is of the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a taint is encrypted or unresolved; write it into the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing says which VM gets which of these configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is sensitive, and a castle is in clear</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a further disk has no size; name it in dataDisks of the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an OpenTofu project does not have them; its README.md names all that is to be added</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is not there; bring it back, or take it out of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines of a network share this value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>without them a deploy makes another cluster; bring them along with the command “secrets import”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a new one, so no existing VM belongs to this cluster; see the command “adopt”, or where Castello made them, set the id from their notes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no gateway is known; write the address of your router</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the addresses of a group follow each other, and IPv6 addresses end like the IPv4 ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is the same machine as %1, by the end of its name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this VM matches no node by name or address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle encrypts disks by nodeID, a KMS, or a TPM with Secure Boot; see cluster.diskEncryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is not an official extension</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is encrypted, unresolved or a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a device needs a resource mapping in Proxmox; name that in pciDevices or usbDevices</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ImportCommand</name>
    <message>
        <source>&amp;Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import a cluster: choose all of its files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was imported. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes a castle of a cluster&apos;s files: machine configs, a talosconfig, talhelper, topf, Terraform</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import a fol&amp;der…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes a castle of all that a cluster&apos;s folder holds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import a cluster: choose its folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos and Terraform (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asking the machines…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top the import</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ImportPage</name>
    <message>
        <source>Import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle was imported from your cluster. Nothing is saved or deployed yet; review what was assumed and left out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What was read, assumed and left out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Was</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;py the table</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Ask the machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reads from the machines that the talosconfig leads to, and changes nothing there</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::InspectorPanel</name>
    <message>
        <source>D&amp;uplicate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes %1 out of the castle; can be undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duplicates %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;move</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows it in the provider&apos;s own web interface, in the browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Advanced</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Logs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text of the castle cannot be read now. Correct it in Code, then edit here again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the Hugo site&apos;s files…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::IpAddress</name>
    <message>
        <source>“%1” is not an IP address; write it in full, for example 192.168.1.10 or fd00::10</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ItemFinder</name>
    <message>
        <source>Item to find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <comment>hits of a search</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>hits of a search</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name, address or %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::JobCommands</name>
    <message>
        <source>Another operation is running. Wait for it or stop it, then try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Journal</name>
    <message>
        <source>the journal in %1 cannot be written, so nothing more is started; make room there, or make the folder writable, and run again</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::KeyStore</name>
    <message>
        <source>store it with “castello secret set %1”</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::KeyStores</name>
    <message>
        <source>“%1” is no key store; there are keychain, environment and file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::KubeconfigCommand</name>
    <message>
        <source>Save the &amp;kubeconfig…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the file that kubectl needs to reach the cluster: a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the kubeconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only you can read it. Try it: kubectl --kubeconfig %1 get nodes</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Lab</name>
    <message>
        <source>Nothing answers at %1 port %2 in the lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab does not answer; start it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The question to the lab was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab refuses this.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lab&apos;s memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab %1 cannot be started; build or install it beside castello.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The running lab is of version %1; stop it with &quot;castello lab stop&quot;.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab does not answer; its log is %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab cannot open a port on this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab cannot open its control socket %1.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Lifetime</name>
    <message>
        <source>“%1” is no length of time; write a whole number with m, h or d for minutes, hours or days, for example 12h</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LifetimeNotice</name>
    <message>
        <source>%1 expired on %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 expires on %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>De&amp;stroy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extend &amp;lifetime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extend the lifetime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time goes %1 times faster in the lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lifetime of %1 is now %2. Save the castle, so that the file says so too.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LineField</name>
    <message>
        <source>Suggestions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suggestions (Alt+Down in the field)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>mixed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose from a list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose from a list (Alt+Down in the field)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LinkDialog</name>
    <message>
        <source>Traefik sends requests for this name to the application. Point the name’s DNS record to Traefik.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn stores the volume. It can grow later, but it cannot shrink.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Mount path</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Connect</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LivingPanel</name>
    <message>
        <source>Shows only what concerns the item that is selected on the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot query the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LoginBox</name>
    <message>
        <source>2  Sign in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;onnect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No token yet? &amp;Commands that make one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API token: only the rights that you give it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User and password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;With</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Token &amp;ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pas&amp;sword</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With its realm: root@pam, name@pve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>USER@REALM!NAME, as Proxmox lists it under Permissions, API Tokens</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A two-factor code is requested later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox shows it once, when the token is made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kept as “%1” in %2, never in the castle. Empty: what is kept there already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A two-factor code is requested when needed and never stored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run these as root in a shell of a host (in the web interface: the host, Shell). The token&apos;s secret is printed once, as “value”. The rights are no more than a deploy needs; run them again after changing what is chosen below.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::LogsPanel</name>
    <message>
        <source>The logs of kernels, Talos services and pods are shown here as they are written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Previous</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container&apos;s run before its last crash</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show only lines with this text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Source</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (kernel)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the log…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log was interrupted; reconnecting: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log ends here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is selected has no log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Paused; %n new line(s) wait.</source>
        <translation>
            <numerusform>Paused; %n new line waits.</numerusform>
            <numerusform>Paused; %n new lines wait.</numerusform>
        </translation>
    </message>
    <message>
        <source>Follow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log was not saved</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MacAddress</name>
    <message>
        <source>“%1” is not the hardware address of a network card; write six pairs of hexadecimal digits, for example BC:24:11:00:01:55</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MainWindow</name>
    <message>
        <source>&amp;Undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Se&amp;ttings…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Language, theme, secrets, lab and shortcuts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Closes the window</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Commands…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds any command by a few letters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset &amp;layout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Puts every panel back where it was at first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F&amp;ull screen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fills the screen with the window, or gives it back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Welcome</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the welcome page; the castle stays open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists every shortcut, to learn and to change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;About Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version and licence</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a sample. Press Deploy to rehearse it: nothing leaves this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1[*] — Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to undo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to redo</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open a castle first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go back to the castle first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last rehearsal of this castle did not finish. Resume shows what is left to do for the castle as it is now, asks, and does it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last run of this castle at its providers did not finish. Resume shows what is left to do for the castle as it is now, asks, and does it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No program could open the log. The file is:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing has been logged yet. The file will be:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the &amp;log file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows Castello’s calls to servers, and the steps of its runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Menu bar</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the menus in a bar of their own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle does not use %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set-up checklist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Switches to the real target, and checks credentials, addresses, keys and Git</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MaintenanceCommands</name>
    <message>
        <source>Back up now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backs up every Longhorn volume, and waits for the result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backing up the volumes…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run due maintenance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes a due etcd snapshot, updates the list of volumes, and renews exported configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running due maintenance…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores etcd after it has lost its quorum for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd from a file…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores etcd from a snapshot that you choose</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose an etcd snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt a VM…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes an existing, stopped VM one of the castle&apos;s machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Backups from the palette first, and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the members of etcd…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recovering etcd…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd of %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Type the castle&apos;s name, %1, to confirm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name does not match.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every machine of the castle has a VM. Add a machine first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt a VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM must be stopped. The next step shows what changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the ID of the VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the VM…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt VM %1 as %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Adopt</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopting the VM…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Mebibytes</name>
    <message>
        <source>“%1” is not an amount; write a whole number with MiB, GiB or TiB, for example 8GiB</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MessageBar</name>
    <message>
        <source>Dismiss this message</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MigrateCommand</name>
    <message>
        <source>Migrate a machine…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moves the VM of a machine to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines in a cloud cannot be migrated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine is deployed yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Migrate a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The review shows whether the machine keeps running. Nothing moves before you confirm it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no other host. Add one from the palette.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MoveCommand</name>
    <message>
        <source>Move to another provider…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys the cluster there with its data, then destroys it here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no other provider: add a cloud from the palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volumes move through their backups in an S3 bucket. The next step shows the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move without the volumes, and lose their data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Planning the move…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting the move…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::NameEditor</name>
    <message>
        <source>New name</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::NowBox</name>
    <message>
        <source>There is no live data for this selection. Deploy the castle, and select one item.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::NumberField</name>
    <message>
        <source>mixed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OfferBox</name>
    <message>
        <source>3  What the castle uses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trust the server&apos;s certificate authorit&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hosts for the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Resource pool</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every machine of the castle is in this resource pool; one of its own keeps rights narrow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Disks on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage for the machines&apos; disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>I&amp;mages on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox renews a server&apos;s certificate within two years; its authority stays for ten and signs the certificates of all hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bridge of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bridge or virtual network of Proxmox that leads to this network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, offline</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1, %n core(s), %2</source>
        <translation>
            <numerusform>%1, %n core, %2</numerusform>
            <numerusform>%1, %n cores, %2</numerusform>
        </translation>
    </message>
    <message>
        <source>The token is shown no storage of these hosts: it lacks the rights, or they share none. Write the names, and see below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has %2 free.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage for the boot image; it must take the content type “import” or “iso”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No storage takes the content type “%1”. Allow it, for example with “pvesm set %2 --content %3”, and check again.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OpenSite</name>
    <message>
        <source>the lab does not play %1, so this castle cannot be rehearsed</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OperationCommands</name>
    <message>
        <source>&amp;Restart…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drains and restarts the machine, or restarts the workload&apos;s pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cordon…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keeps new pods off the machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Drain…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordons the machine and evicts its pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Uncordon…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lets pods be scheduled on the machine again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sc&amp;ale…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the replicas of a Deployment or StatefulSet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is still running. Close anyway?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine may stay cordoned or switched off until you do it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the current operation, or stop it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a machine or an application, or a workload in Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a machine first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select an application, or a Deployment or StatefulSet in Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replicas of %1:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, in the lab?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, in %2?</source>
        <comment>operation, castle</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the impact…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mar&amp;k out of service…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Has a dead machine let go of its pods and volumes, once it is surely off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore a &amp;backup…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes the volume back to one of its backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no backup. Backups, from the palette, makes them by schedule.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Backup of %1:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Looking for backups…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has &amp;no power: go on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An operation is still running. Close anyway?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster stays as it is now until you start the operation again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no Longhorn volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The next step lists the volume&apos;s backups.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OutlinePanel</name>
    <message>
        <source>&amp;Show on the canvas	Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Edit	F2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One &amp;more	+</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One &amp;less	-</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Duplicate	Ctrl+D</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove	Del</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OutlineView</name>
    <message>
        <source>Outline of the castle</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PalettePanel</name>
    <message>
        <source>Palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text has errors; fix them first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing matches. Any chart can be added as “Other Helm chart”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find a part or a chart</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PaletteTile</name>
    <message>
        <source>%1
%2</source>
        <comment>what it is, and why it cannot be added</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1
Click to add it, or drag it onto the canvas.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PanelCommands</name>
    <message>
        <source>&amp;Next panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moves the keyboard to the next part of the window</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Previous panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moves the keyboard to the part of the window before this one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go to %1</source>
        <comment>a panel</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the panel %1 and moves the keyboard there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Design</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the canvas with the palette and the inspector</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Code</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the castle file and the generated files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Operate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows health, logs, usage and backups of the running cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Activity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens or closes Problems, Plan, Run and History</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows or hides the panel %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PassphrasePrompt</name>
    <message>
        <source>no passphrase was given</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Pki</name>
    <message>
        <source>this is not an unencrypted private key in PEM form; give the key as Talos or openssl writes it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not a certificate in PEM form</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the private key does not belong to the certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>read the certificate authority</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Plan</name>
    <message>
        <source>the plan is damaged; make it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is no plan that Castello can read; make it again</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PlanModel</name>
    <message>
        <source>Action</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What</source>
        <comment>column of the plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PlanPanel</name>
    <message>
        <source>This plan is out of date</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>about %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Destroy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Deploy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asks, then carries out this plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Planning…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing the current state with the castle. Nothing is changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No plan could be made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not planned yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A plan says what a deploy would create, change and destroy, and how long it takes. Planning changes nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle or the cluster has changed since this plan was made. The plan is shown, but cannot be run.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PlanRows</name>
    <message>
        <source>host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MAC address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>power</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>yes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>old</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PlanRunner</name>
    <message numerus="yes">
        <source>timed out after %n minute(s); check the machine, then run again to resume</source>
        <translation>
            <numerusform>timed out after %n minute; check the machine, then run again to resume</numerusform>
            <numerusform>timed out after %n minutes; check the machine, then run again to resume</numerusform>
        </translation>
    </message>
    <message>
        <source>came up meanwhile: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Planner</name>
    <message>
        <source>the castle is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every VMID from %1 to %2 is taken, so there is none for %3; make “vmids” of group “%4” larger</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be of this castle, so it stays; see that its host answers, and destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd knows its members by their addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is restarted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No changes: everything is up to date.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to create, %2 to change, %3 to destroy</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PortDialog</name>
    <message>
        <source>%1 at %2: portability report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Portability report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Preflight</name>
    <message>
        <source>the host %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PreviewPanel</name>
    <message>
        <source>Open &amp;Problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle cannot be read; these files follow from what it was before.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some files are missing: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has errors; these files are not complete.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the real secrets of this file?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Whoever sees this screen, or a recording of it, can take the cluster over. They are hidden again when you open another file, change the castle or leave this panel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Reveal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opening the secrets…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secrets cannot be opened while the castle has errors or its key store is not reached.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not revealed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are the real secrets. They are hidden again when you leave.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go ahead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy real secrets to the clipboard?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save real secrets in a file, in clear?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save as</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Who has these keys can take the cluster over; nothing protects them outside of this window. The encrypted files that the generate command writes are safe to keep.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ProblemsModel</name>
    <message>
        <source>Error: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hint: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>castle</source>
        <comment>what a problem is about</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix</source>
        <comment>button: settle this problem</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Problem</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Item</source>
        <comment>what a problem is about</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line</source>
        <comment>of the text</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ProblemsPanel</name>
    <message>
        <source>Show errors: they block a deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show warnings and hints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix &amp;all</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n error(s)</source>
        <translation>
            <numerusform>%n error</numerusform>
            <numerusform>%n errors</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n warning</numerusform>
            <numerusform>%n warnings</numerusform>
        </translation>
    </message>
    <message>
        <source>Choose a problem to read why it is one and what to do.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Show item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No problems: this castle can be planned and deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Does every quick fix, as one step that can be undone</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ProblemsView</name>
    <message>
        <source>Problems</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ProcessSecurity</name>
    <message>
        <source>crash dumps could not be switched off, so secrets might end in one; run Castello outside of the sandbox that forbids it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ProviderDialog</name>
    <message>
        <source>Sto&amp;p</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What the castle calls this Proxmox; hosts are home/pve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Name in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Progress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import hosts to the can&amp;vas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the server&apos;s certificate…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Querying the server…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saving the credentials…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not an address; write it like 192.168.1.10 or https://pve.lan:8006</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send “%1” to %2, too?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Send</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Proxmox</name>
    <message>
        <source>The server named a task in a way that is not Proxmox&apos;s.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This server runs Proxmox VE %1, which knows no rights on bridges, answers other calls in another way and gets no security updates any more; update it to 8.0 or later.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Recovery</name>
    <message>
        <source>%1 cannot be written, so nothing was begun; make room there, or make the folder writable</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RecoveryDialog</name>
    <message>
        <source>Recover unsaved work</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello quit before a new castle was saved. This is its state at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello quit before the changes to “%1” were saved. These are the changes up to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Later</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ReviewSheet</name>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message>
        <source>About %1 in the lab, where machines and Git are simulated. Roughly %2 on real hardware (estimate).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On %1. Roughly %2 (estimate).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>&amp;Deploy and reboot %n node(s)</source>
        <translation>
            <numerusform>&amp;Deploy and reboot %n node</numerusform>
            <numerusform>&amp;Deploy and reboot %n nodes</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Move</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move %1 to %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deployed first: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroyed afterwards: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle file, its secrets, Git and the backups stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can pause between steps, or cancel and resume later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Accept the loss of this data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy &amp;without a last backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Type the castle&apos;s &amp;name, %1, to confirm:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Accept the loss of data above first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Type %1 above first</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RootCauseView</name>
    <message numerus="yes">
        <source>“All items” lists %n more.</source>
        <translation>
            <numerusform>“All items” lists %n more.</numerusform>
            <numerusform>“All items” lists %n more.</numerusform>
        </translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>First seen %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>explains %n other problem(s)</source>
        <translation>
            <numerusform>explains %n other problem</numerusform>
            <numerusform>explains %n other problems</numerusform>
        </translation>
    </message>
    <message>
        <source>Cause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Impact</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remedy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not possible now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 healthy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reschedule the pods of %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Providers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos services</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RuleCatalogue</name>
    <message>
        <source>an address with two uses: groups, virtual address, pool, gateway, DHCP range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a group&apos;s range that is not inside its network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a group on no network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a range smaller than the count</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no age recipient</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a document that is no castle, or of another version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value that cannot be what its key asks for</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a used network without a bridge at a provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos contract that Castello does not generate for</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an even number bears no more failures</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>control planes that one host takes down together</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a control plane with one core</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a processor type on which Talos does not run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a name that Talos refuses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a data disk below 1 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a DHCP range that is not inside its network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an endpoint address that is not the only control plane&apos;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle whose API has no address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a virtual address in no network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a gateway that no machine of the network can reach</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a remote without ssh:// or https://</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a remote that stands for yours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>two groups of one identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a group without hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>flannel without kube-proxy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes that this Talos does not run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a label that Kubernetes does not take</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a label that a worker may not give itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>linked clones of no template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn without a data disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>more replicas than machines with a data disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>less memory than Talos needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a registry mirror that is no URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a section without what it needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a name that DNS does not take</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>addresses on a network that is not there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a number beyond its bounds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a difference for a machine beyond the count</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch that cannot be read from its file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch of theirs that reaches workers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>fewer parts of the pod network than machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a load balancer pool in no network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no SHA-256 fingerprint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a pool, storage, bridge or host called as nothing in Proxmox can be</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a host of a provider that is not there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an address that is not https://</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>something that looks like a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a service network that Kubernetes does not take</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>networks, pods and services that meet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a system disk below 10 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no taint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos that does not know its contract</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos version without known pairs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a template, and an image that would not be used</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is neither name nor VMID of a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a template by VMID, and machines on other hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s address outside the pool</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a key that a castle does not have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a component whose version is not locked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMIDs that Proxmox does not have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>groups of one provider that share VMIDs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VMID range smaller than the count</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a list, text or number where something else belongs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines on several networks with a gateway, of which none has the endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application&apos;s web address that is none, or that leads nowhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no image, or has no version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application that cannot have a namespace of its name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>applications and nothing that brings them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>components and nothing that installs them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application that follows a branch whose versions Flux cannot write</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an endpoint that is no host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an ingress that nothing gives an address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>certificates by DNS without a token for it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>encrypted disks whose key comes from nowhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>pods with IPv6 addresses on machines without them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network whose IPv6 half is none, or has no room for its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>IPv6 addresses for pods beyond a /48</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a cluster&apos;s folder that is not within the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an offline castle that needs the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch that mounts Longhorn&apos;s old folder on the system disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch with a field that a document of this contract replaces</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a release with a known fault</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a release that cannot do what the castle asks of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a release that asks for a newer Kubernetes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn on machines that would isolate their workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>alerts whose webhook is not in an entry of the key store for alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a web address whose certificate browsers refuse</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a chart whose name or namespace is none, or is taken</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a chart that waits for what is not there, or for itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values of a chart that look like secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is no repository or name of a chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gateway API without a Gateway, or without a certificate for it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>too little room for metrics</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>two machines of one name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a backup target that is only an example</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a backup target, endpoint, schedule or entry of the key store of the wrong form</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backups without Longhorn or Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an OpenTofu project that cannot be written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine for which there is no instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network or an address that a VPC cannot have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos that is too old, or kept from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines in a cloud and elsewhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid region or zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid address, authority or login of a source</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a region that this release does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a secrets bundle whose real path is outside the castle&apos;s repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a key store entry for backups or alerts that is named for another purpose</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>text that is not a valid branch name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an environment variable that is invalid, set twice, or a secret in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a health check path that is not a URL path</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid CPU request, or a memory limit below the request</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a secret of an application without a key store entry or a cluster key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a volume that cannot be created, mounted or shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a device that is not a resource mapping, or too many devices</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a login for a chart, and no SOPS key to deliver it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a raw disk for Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a module, service or chart without its extension</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a malformed extension name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an extension that Castello does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a group without any gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kernel arguments that cannot be applied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network that cannot carry the pod traffic</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch that tries to change the image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a key store entry that patches may not read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a probable secret in a patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a proxy that Flux does not use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a malformed proxy URL or exception</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value in typographic quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a webAccess list that blocks HTTP-01 challenges</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a registry login with a wrong name, or without a SOPS key to deliver it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a port on which a well-known image does not listen</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no e-mail address, or one that Let’s Encrypt refuses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a host name that Let’s Encrypt refuses</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RunCommands</name>
    <message>
        <source>&amp;Validate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows all errors and warnings in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows what a deploy would do, without doing it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plans, asks, and deploys the castle as drawn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>De&amp;stroy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plans, asks, and destroys every machine of this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ends the run within a second; it can be resumed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Resume the unfinished run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plans what is left of an unfinished run, and carries it out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refres&amp;h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asks the provider for the machines&apos; state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text is not a valid castle: fix it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Correct %n problem(s) first</source>
        <translation>
            <numerusform>Correct %n problem first</numerusform>
            <numerusform>Correct %n problems first</numerusform>
        </translation>
    </message>
    <message>
        <source>No run of this castle is unfinished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is stopping already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A run is in progress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A run that is stopped leaves everything as it is then. The next start offers to resume it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Wait, then close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stop and close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset the la&amp;b…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No lab runs; a rehearsal starts it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset the lab?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every machine that was rehearsed there is lost, of other castles too. Castle files and real hardware are not touched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes all that was rehearsed out of the lab, so that its addresses are free again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Second factor</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 asks for the code of %2: six digits from the authenticator app, or a recovery key. It is not kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pa&amp;use the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starts no new steps until you continue; running steps finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ontinue the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace the earlier rehearsal?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its simulated machines have the addresses that “%1” needs. Replacing removes every rehearsal from the lab, then deploys. Castle files and real hardware are not touched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replace and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Porta&amp;bility report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows what becomes of the castle in its cloud, and what it costs there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no cloud: add one from the palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Deploy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the lab as the target first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the passphrase file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unlock the passphrase file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your secrets are stored in one encrypted file. Nobody can recover them without this passphrase.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your secrets are stored in an encrypted file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Repeat the passphrase</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a passphrase.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The two passphrases differ.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RunController</name>
    <message numerus="yes">
        <source>%n problem(s) block this castle; nothing was done. See Problems.</source>
        <translation>
            <numerusform>%n problem blocks this castle; nothing was done. See Problems.</numerusform>
            <numerusform>%n problems block this castle; nothing was done. See Problems.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::RunModel</name>
    <message>
        <source>%1: %2</source>
        <comment>step: what it says</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>row of the run: name, state</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>steps done</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>done</source>
        <comment>state of a machine in a run</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of ~%2</source>
        <comment>elapsed of expected: about</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine or step</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Steps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Now</source>
        <comment>what a step waits for</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1
After: %2</source>
        <comment>step, steps before it</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>after: %1 and %n more</source>
        <comment>steps that come first</comment>
        <translation>
            <numerusform>after: %1 and %n more</numerusform>
            <numerusform>after: %1 and %n more</numerusform>
        </translation>
    </message>
    <message>
        <source>after: %1</source>
        <comment>steps that come first</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RunNotice</name>
    <message>
        <source>&amp;Show the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploying %1 failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroying %1 failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;try…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset the la&amp;b…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is empty. Deploy begins a new rehearsal.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab still holds another rehearsal: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the &amp;connection…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the &amp;kubeconfig…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show &amp;Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cop&amp;y the command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the checklist</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RunPanel</name>
    <message>
        <source>Progress of the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ends the run within a second; it can be resumed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Selected step&apos;s messages</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopping…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Verifying…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroying %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploying %1…</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n step(s)</source>
        <translation>
            <numerusform>%1 of %n step</numerusform>
            <numerusform>%1 of %n steps</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 · %2 · about %3 left</source>
        <comment>steps · elapsed · remaining</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <comment>steps · elapsed</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In lab time, which runs %1 times faster than real time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last run of %1 did not finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Completed steps are kept. Resume checks the state, shows what is left, asks, and continues.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing has run yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy plans, asks, and then shows every step here while it happens.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;try…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pa&amp;use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running steps finish; no new ones start until you continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ontinue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroying %1 is paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploying %1 is paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pausing: running steps are finishing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · lab time, %2× faster</source>
        <comment>steps and times · how fast the lab goes</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RunTree</name>
    <message>
        <source>Steps of the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a machine or a step to see its messages</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SecretCommands</name>
    <message>
        <source>Enter a secret…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves a token, a password or keys in the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow a secret for another server…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A secret is sent only to the servers that it is allowed for</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove a secret…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes an entry of the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import Talos secrets…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes over an existing cluster&apos;s secrets.yaml or control plane config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose secrets.yaml or a control plane config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Importing the secrets…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is saved in the key store, never in the castle file, and replaces an earlier value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>User name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access key ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secret access key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Password</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a URL that begins with https://.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill in every field.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter both parts, separated by a colon: ID:SECRET.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is saved in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow a secret for another server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any castle file can then send this secret to that server. Allow only your own servers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Server, as https://HOST:PORT</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This cannot be undone. Other castles may use the same entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no longer in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Updating the key store…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ServerBox</name>
    <message>
        <source>1  Server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ch&amp;eck server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Trust this certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>As in the browser: name or address of any host of the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checks the server&apos;s certificate; nothing secret is sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Address of Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare it with the SHA-256 fingerprint that the server itself shows: in its web interface under the host, System, Certificates, View Certificate of pve-ssl.pem; or on the host with “pvenode cert info”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SHA-256 fingerprint: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate was issued for %1, not for %2. That is common when a server is reached by IP address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Signed by %1, valid until %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This computer trusts the server&apos;s certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle trusts this certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You trust this certificate, for this server only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not the certificate that the castle trusts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Either it was renewed, or somebody else answers at this address. Nothing was sent. Trust it only after comparing the fingerprint.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Is this your server?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its certificate is self-signed, as usual for Proxmox, so it cannot be verified. Nothing secret was sent yet.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;General</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;hortcuts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>System default</source>
        <comment>language</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another language takes effect at the next start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>System default</source>
        <comment>light or dark</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Light</source>
        <comment>theme</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dark</source>
        <comment>theme</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The system&apos;s keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Environment variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A file with a passphrase</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Secrets are kept in</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key &amp;file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For the castle&apos;s own providers. The lab keeps its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>× real time</source>
        <comment>speed of the lab</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Speed of the la&amp;b</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source> s</source>
        <comment>seconds</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Autosa&amp;ve every</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shortcuts of every command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore &amp;defaults</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some commands share a shortcut; it triggers only one of them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F2 on a command records its keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scrolls; with Ctrl it zooms</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zooms; with Ctrl it scrolls</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Mouse wheel</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SetupFixes</name>
    <message>
        <source>The public key is on the clipboard.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose your age key file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up the age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saving the key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the cluster&apos;s age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a passphrase file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello then stores your secrets in one encrypted file instead of the system keychain. You choose its passphrase when the first secret is saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use this file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New or existing file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the full path of a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Infrastructure repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the repository at your Git host first; it can be empty. An SSH URL uses your ssh-agent or the keys in ~/.ssh. For an HTTPS URL, the checklist asks for a token.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the server&apos;s SSH key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Trust the SSH key of %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare this fingerprint with those that your Git host publishes:

%1

The key is added to ~/.ssh/known_hosts, and Flux will trust it too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Trust</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SetupPage</name>
    <message>
        <source>Castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It describes the cluster, and holds no secrets.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Server and credentials</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello creates the machines through the provider&apos;s API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Free IP addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No other device may use the cluster&apos;s static addresses.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>age key and its backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It decrypts every secret of the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git repositories</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello pushes to them. Flux pulls the workloads.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux needs it to read the workloads repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>They are saved in the key store, never in the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a passphrase file…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit the addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add my key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the URL…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Verify the server…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy public key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter secret…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To do</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check all again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Progress of the set-up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>‹ Back to the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finish these steps, then press Deploy. Nothing here creates a VM, and the simulated lab needs none of it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the checklist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Publishing the site</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot check these steps before the deploy. Afterwards, Operate shows what fails.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the files…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SetupStatus</name>
    <message>
        <source>Set up for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are unsaved changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the castle in a folder of its own. Its encrypted secrets are stored beside it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n error(s).</source>
        <translation>
            <numerusform>The castle has %n error.</numerusform>
            <numerusform>The castle has %n errors.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::Sharing</name>
    <message>
        <source>secrets.operators of the castle has none of your age recipients, so that you could not read its secrets any more; add yours, or let an operator who stays do this</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ShortcutModel</name>
    <message>
        <source>Command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Conflict</source>
        <comment>two commands with one shortcut</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>also %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SiteAccess</name>
    <message>
        <source>The castle has no provider yet: connect to %1, in the Castle menu.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle is a sample or was never saved. Save it as your own castle: that gives it an identity of its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n error(s); fix them first, see Problems.</source>
        <translation>
            <numerusform>The castle has %n error; fix them first, see Problems.</numerusform>
            <numerusform>The castle has %n errors; fix them first, see Problems.</numerusform>
        </translation>
    </message>
    <message>
        <source>The castle cannot be deployed at %1; Castle ▸ Portability report says why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (simulated)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lab (simulated)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SnapshotCommand</name>
    <message>
        <source>Back up &amp;etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A backup is being made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backing up etcd: %1 so far…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backing up etcd…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top the backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves an etcd snapshot beside the castle, encrypted for its operators. After a loss, restore it with the recover command</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Sops</name>
    <message>
        <source>value at %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SopsFile</name>
    <message>
        <source>%1 exists already and is not overwritten: a running cluster may depend on it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::StatusLine</name>
    <message>
        <source>Shows the problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n machine(s) ready</source>
        <translation>
            <numerusform>%n machine ready</numerusform>
            <numerusform>%n machines ready</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n machine(s) ready</source>
        <translation>
            <numerusform>%1 of %n machine ready</numerusform>
            <numerusform>%1 of %n machines ready</numerusform>
        </translation>
    </message>
    <message>
        <source>planning…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run in progress…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopping…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>verifying…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>place: how it stands</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan is current</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan is outdated</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n problem</numerusform>
            <numerusform>%n problems</numerusform>
        </translation>
    </message>
    <message>
        <source>resetting…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health is unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n needs attention</numerusform>
            <numerusform>%n need attention</numerusform>
        </translation>
    </message>
    <message>
        <source>refreshing…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deployed at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>May be deployed at %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Step</name>
    <message>
        <source>Prepare the secrets of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put the image on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for Talos to start on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply the machine config to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the Talos API of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bootstrap the cluster on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for %1 to join etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fetch the kubeconfig of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the Kubernetes API of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for %1 to be ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1 from etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete Kubernetes node %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Eject the ISO from VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Grow the disks of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the machine config of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shut down %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Push the workloads of %1 to Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install Flux on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sync Flux with the workloads of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for Flux to reconcile %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the certificates of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uninstall Longhorn from %1 with all its volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take a snapshot of etcd on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the versions from Git into the file of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pull the installer of Talos %2 on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drain %1, install Talos %2 and reboot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pull the images of Kubernetes %2 on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upgrade kube-apiserver on %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upgrade controller manager and scheduler on %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upgrade the kubelet on %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sync the bootstrap manifests of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up the volumes of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reserve the volumes of %1 for their claims</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for Longhorn to read the backup target of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Update the list of volumes of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renew the OpenTofu project of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for a stable control plane on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the volume replicas before %1 restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the volume replicas off %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Register the disks of %1 with Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1 from Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Migrate VM %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::StepAttempts</name>
    <message>
        <source>a lock of Proxmox that something else holds</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SwitchField</name>
    <message>
        <source>Yes</source>
        <comment>a setting is on</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Talos</name>
    <message>
        <source>Talos %1 does not understand configs of contract %2; change versions.talos or versions.contract.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no Talos contract “%1”; set versions.contract to one of: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine sent a kubeconfig archive that cannot be read; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not run Kubernetes %2; change versions.kubernetes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine sent an archive that cannot be read; try again.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TargetSwitch</name>
    <message>
        <source>Target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy to a simulation on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy to real machines</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Text</name>
    <message>
        <source>the network&apos;s own address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the broadcast address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the DHCP range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the virtual address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer in front of the control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the range of “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer&apos;s pool</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” can have only one of vip, address, dns and loadBalancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no machine of this group; its machines are %2-1, %2-2 and so on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle was written for a newer Castello (%1); update Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a version of castle documents; write castello/v1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This document is a “%1”, not a Castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Known here: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” has no value; write %2 or remove the line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” must be %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a list, for example [a, b]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” must be a text; YAML takes %2 for something else, so put it in quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>one value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is empty; write a value or remove the line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>true or false</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a whole number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” must be from %2 to %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not known for “%2”; write one of: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key “%1” is not known here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key “%1” is not known here: did you mean %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key “%1” is missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” lacks the key “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a name server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a time server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a server that the machines use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Git server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the mirror of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the server with the keys of the disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the registry of “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a UUID; castello new makes one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a host; write provider and host, for example home/%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This patch is no YAML: line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A patch is a part of a Talos machine config, for example {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Fix %n problem(s)</source>
        <translation>
            <numerusform>Fix %n problem</numerusform>
            <numerusform>Fix %n problems</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” is not a file; name a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no file “%1”; check the name, or make a castle with castello new</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be read; check its permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be read to its end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>hint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is larger than 4 MiB; that is no castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no text; open a castle file (*.castle.yaml)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a UTF-8 text; save it in UTF-8</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text has changed since “%1”; that step cannot be done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was changed by another program; open it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no folder “%1”; make it, or save elsewhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be written; check the permissions of its folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was not saved and is as it was; check the space on its disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new value must be YAML on one line, for example 4 or [a, b]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the new value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be changed without touching something else; edit the text by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a “%1” already; choose another name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no “%1” in the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>yes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write names with their values: name=value, name=value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” does not fit here. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” does not fit here. Write it like %2.</source>
        <comment>value, examples</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>That looks like a secret; secrets never go in a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text cannot be read now; correct it in the text view first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This must not be empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set %1 of %2 to %3</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset %1 of %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no patch “%1” beside the castle that could be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is larger than 1 MiB; that is no patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no YAML: line %2: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no part of a Talos machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the castle first: “%1” is looked for beside it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1 of “%2” seems to hold a secret in clear; take it out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text cannot be edited piece by piece; edit it by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is nested too deeply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key is no text</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>“%1” has no room for %n more machine(s); make it larger, or take addresses from something else</source>
        <translation>
            <numerusform>“%1” has no room for %n more machine; make it larger, or take addresses from something else</numerusform>
            <numerusform>“%1” has no room for %n more machines; make it larger, or take addresses from something else</numerusform>
        </translation>
    </message>
    <message>
        <source>Rename group %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” would come at another place among the networks of a group, and give its machines other hardware addresses; choose a name that keeps the alphabetical order</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename network %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename application %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename provider %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename host %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no name; write small letters, digits and dashes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This item has no name of its own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would have to be made anew, and etcd does not answer, so that nobody knows what it holds; bring the control planes up first, or destroy the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is at %2 by its VM and at %3 by the castle, and does not answer at either; see that it runs, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would have to be made anew, and it is the only control plane: the cluster would be lost. Deploy a second control plane first, or destroy the castle and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 have to be made anew one after the other, and the Kubernetes API does not answer; bring the cluster up first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is to have the address %2, where %3 still is; deploy the new addresses first, then the new machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would take over each other&apos;s addresses; give them free ones first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API is away while %1 restarts; only with three control planes or more does it stay</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not answer, so that control plane %1 cannot leave it; start the control planes first, or destroy the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the last member of etcd: without it the cluster is lost. Keep it, deploy so that others join it, and take it away then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>without control plane %1 only %2 of %3 etcd members would answer, which is no majority; bring the other control planes up first, or destroy the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no machine any more and is taken out of etcd, where it would count as a member that is down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>files change so that Longhorn and Cilium stay when somebody takes their lines out of Git: from now on only a plan removes them. That restarts nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control planes&apos; configs change so that what installs Cilium there never removes one that has run. That restarts nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines that are to hold data get the label %1, and on others Longhorn makes no disks any more. Those that it has stay in use, and nothing restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is protected, and without components.longhorn every volume that Longhorn keeps would be lost; put it back, or set metadata.protected to false</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the castle has other operators than its secrets were encrypted for: they are encrypted anew, for %n operator(s). Whoever left still knows them, from Git&apos;s history as well</source>
        <translation>
            <numerusform>the castle has other operators than its secrets were encrypted for: they are encrypted anew, for %n operator. Whoever left still knows them, from Git&apos;s history as well</numerusform>
            <numerusform>the castle has other operators than its secrets were encrypted for: they are encrypted anew, for %n operators. Whoever left still knows them, from Git&apos;s history as well</numerusform>
        </translation>
    </message>
    <message>
        <source>the castle has no Longhorn any more: it is uninstalled, and what it keeps is lost: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>somebody changed these files of the workloads repository where the castle would change them too; they stay as they are: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it could not be read (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another VM of its name could not be read, and may be the same machine; see that its host answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 has the same SMBIOS UUID, as a restored backup does; delete one of the two</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a deploy cloned it and was interrupted, and the journal that knows it is not on this computer; deploy there again, or delete it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a deploy cloned it and was interrupted, and since then it was used or copied; delete the copy, or all of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has the tags of one of our machines and no deploy made it, as with a copy made by hand; remove these tags, and it is yours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its SMBIOS UUID is not the one in its description, as with a clone made by hand; remove our line from its description and our tag, and it is yours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it was made a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put the ISO on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clone VM %1 from template %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has no control plane; ask for at least one, or destroy the castle to take everything away</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be %3, which would be made a second time; see that its host answers, and try again. If the host is lost for good, take its machines out of the castle (absent: true)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 may be %2, but is not surely ours, so that neither is touched; settle what the note says about it, or remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine that was made under another name of its group is called %1 already; rename the group that is to have the new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>removed from the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMs of this castle carry the name “%1”, but its file says “%2”; write the old name again, or give the castle an id of its own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is left alone: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is locked by its host (%2); what is to be done to it fails until that ends</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is not ours and stays</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines of %1 keep the names that they were made with: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is protected: this plan is refused until metadata.protected is false</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer, so it goes without being drained</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>everything on disk %1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes node %1 has no machine any more and is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Kubernetes %2, and the castle names the older %3, to which a cluster cannot go back; write %2 as versions.kubernetes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster lives with another pod network, or with other addresses of pods and services, than the castle says (cluster.cni, cluster.dualStack and the subnets there), and cannot change them; write the old ones again, or destroy the castle and deploy it anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lives with disks that are encrypted in another way, or not at all, than cluster.diskEncryption says, and could not read them after its next start; write the old value again, or destroy the castle and deploy it anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>from their next start on, the machines ask %1 for the keys of their disks; it must know those that they have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these machines run another Talos than %1, and go on with it: %2. “%3” upgrades the first of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not the address of a Proxmox server; write it like https://192.168.1.10:8006</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a SHA-256 fingerprint; write 32 pairs of hexadecimal digits with colons</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a certificate; write what stands in /etc/pve/pve-root-ca.pem of the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is used by “%2”, and there is no bridge for it here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose at least one host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name the resource pool for the machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a storage for the disks and one for the images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be a provider&apos;s name; take letters, digits and hyphens</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Import %n host(s) of %1</source>
        <translation>
            <numerusform>Import %n host of %1</numerusform>
            <numerusform>Import %n hosts of %1</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” is not a range of VMIDs; write the first and the last, for example 420-499</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>bridge %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Proxmox server of “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Or take the host out of the Proxmox cluster (pvecm delnode)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the disk %2 (%3), which the castle does not ask for; it stays</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disks never shrink, so that these stay larger than the castle says: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMID %1 is taken, so %2 gets %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos does not run on a processor like %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the default type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machines are cloned from a template, so that “%1” has no meaning; remove one of the two</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a template; write its name, or its VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMID %1 is on one host, and there are machines on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a clone comes to be where its template is: make one on each of these hosts, and write the name that all of them have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a template nothing is cloned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove “linkedClone”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use %1-%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox has VMIDs from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>This range is too small for %n machine(s)</source>
        <translation>
            <numerusform>This range is too small for %n machine</numerusform>
            <numerusform>This range is too small for %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” has VMID %2 as well; take ranges that do not meet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle&apos;s schema cannot be read; install Castello again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The gateway %1 is no address for a machine in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the address of your router in this network, or correct the network itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The DHCP range is not inside %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the range that your router gives out in this network, or nothing when none does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 overlaps %2 of “%3”; take another network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is on no network; write a range of addresses for one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no network “%1”; known are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not inside %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 is too small for %n machine(s)</source>
        <translation>
            <numerusform>%1 is too small for %n machine</numerusform>
            <numerusform>%1 is too small for %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is in %2 and in %3; an address can have one use only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take other addresses in “%1” or in “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes has no address yet; give it a virtual one (vip)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write it without https:// and without a port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual address %1 is in none of the networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An endpoint address must be that of the only control plane; with several, write vip</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is on %2, and each has a gateway; leave it to the one on which the machines are to talk to each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s endpoint is an address in none of them, or a name, so it does not tell which one that is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pool %1 is in none of the networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take addresses of a network of the castle that nothing else uses, machines and DHCP included.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not in the load balancer&apos;s pool (components.metallb.pool)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take an address of the pool.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write its registry, name and version: ghcr.io/tazlab/blog:1.4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” has no version, and may be another image at the next deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the version: %1:1.4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Images cannot be tagged with the branch “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take one of letters, digits, dots and dashes: main.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot write new versions to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write gitops.workloads.remote with ssh://: then the cluster has a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until there is an image, an empty web server runs, which answers on port %1 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the image the version that is to run first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of an application</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write up to %1 small letters, digits and dashes, a letter first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is the namespace of something else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the application another name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing gives the ingress an address, and it waits for one for ever</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a name, without https:// and without a path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already routes to “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give each application its own host name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No ingress serves %1: the castle has none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add components.traefik, and free addresses of a network as components.metallb.pool.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing installs the components: the castle has no Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applications reach the cluster through Flux, which is not there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be the IPv6 subnet of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The network itself has IPv4 addresses, and this one is a /64 or larger, for example fd00:1::/64.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The gateway %1 is not in the network&apos;s IPv6 subnet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the address that your router has there, or nothing where the router tells it by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the gateway, and %2 gets it, too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The IPv6 addresses of machines end like their IPv4 ones: give the group another range, or your router another address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cluster.%1 has IPv4 addresses, and cluster.%1Ipv6 has IPv6 ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods are to have IPv6 addresses, and the machines of “%1” have none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write an IPv6 network in networks.%1.ipv6.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give pods IPv4 addresses only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 has it, too; an address can have one use only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 has it, too; that is right only where this server runs on the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 belongs to %2, and %3 reaches over it; no machine has it yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take other addresses in “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take other addresses in “%1”, or correct “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This remote holds a password or token, for everybody to read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take it out, revoke it, and keep a new one with “castello secret set NAME”; credentials names it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This remote is an example; enter the address of your own repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux does not reach this remote; write an address with ssh:// or https://</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux needs the remote as an address: write %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no folder within the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the way to it from the repository&apos;s top: clusters/home.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write small letters, digits and dashes, with a letter or digit at both ends.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a group: its machines are called after it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a domain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another group has the id “%1” already; machines would be mixed up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the group that was never deployed another id.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not an e-mail address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the one at which Let’s Encrypt reaches you.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing says which token opens your DNS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep one that may edit the zone with “castello secret set NAME”, and write that name here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes does not take the label “%1=%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Names and values are up to 63 letters, digits, dashes, dots and underscores; a domain may stand before the name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes refuses a worker that labels itself “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Labels of kubernetes.io are its own; take a domain of yours. With one that is refused, the machine gets none at all.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the label</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is too large or too small for services; take one from /%2 to /%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is more than Kubernetes can give to machines; take a /%2 or a smaller one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has room for the pods of %2 machines, and there are %3; take a larger one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each machine gets a /%1 of it for its pods.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without kube-proxy nothing routes services to their pods: flannel does not</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1=%2” is no taint; write it like %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workers refuse a config with %1; move this patch to the group of the control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no address of a registry; write it like %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no provider “%1”; known are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of memory is too little for Talos; give %2 at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A system disk of %1 is too small for Talos; give %2 at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>A control plane should have %n core(s) or more</source>
        <translation>
            <numerusform>A control plane should have %n core or more</numerusform>
            <numerusform>A control plane should have %n cores or more</numerusform>
        </translation>
    </message>
    <message>
        <source>There is no control plane machine; a cluster needs one at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n control planes tolerate no more failures than one fewer; use an odd number</source>
        <translation>
            <numerusform>%n control plane tolerates no more failures than one fewer; use an odd number</numerusform>
            <numerusform>%n control planes tolerate no more failures than one fewer; use an odd number</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd needs a majority of its members: %1 of %2 must be up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All control planes are on %1; if it fails, so does the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n host(s). With the control planes on several of them etcd bears the loss of one.</source>
        <translation>
            <numerusform>The castle has %n host. With the control planes on several of them etcd bears the loss of one.</numerusform>
            <numerusform>The castle has %n hosts. With the control planes on several of them etcd bears the loss of one.</numerusform>
        </translation>
    </message>
    <message>
        <source>“%1” has no host; name one, for example [home/%2]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a data disk; write up to 34 letters, digits and dashes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A data disk of %1 is too small; give %2 at least</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” gives no keys for disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write %1, with which each machine makes the key of its own UUID, or the address of a key server like %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Data disks stay readable under the contract v1.9; raise versions.contract, or encrypt nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>There is no %1: “%2” has %n machine(s)</source>
        <translation>
            <numerusform>There is no %1: “%2” has %n machine</numerusform>
            <numerusform>There is no %1: “%2” has %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>No machine has a data disk for Longhorn; write dataDisks: {longhorn: 100GiB} in a group</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Only %n machine(s) have a data disk for Longhorn, so volumes stay degraded</source>
        <translation>
            <numerusform>Only %n machine has a data disk for Longhorn, so volumes stay degraded</numerusform>
            <numerusform>Only %n machines have a data disk for Longhorn, so volumes stay degraded</numerusform>
        </translation>
    </message>
    <message>
        <source>Set %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add host %2 and place %1 there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spread %1 over all hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add network %2 and connect %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add data disks for Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no known version; write it like %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no Talos contract %1; known are v1.%2 to v1.%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not understand machine configs of the newer contract %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take a newer Talos, or the contract of this one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 is not known; known are v1.%2 to v1.%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take one of these.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 runs Kubernetes v1.%2 to v1.%3, not %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“gitops.workloads” needs Flux; write its version as versions.flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“cni: cilium” needs a version; write it as versions.cilium</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“components.longhorn” needs a version; write it as versions.longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text is not UTF-8 here; save the file in UTF-8</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a control character here; remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a lone carriage return here; end lines with a line feed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a path; write keys with dots between them, for example groups.worker.count</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no place “%1” in the document</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No value can begin with this sign</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A key is missing here; write one before the colon</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An alias cannot be a key; write the key itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This alias stands inside the value it refers to; write the value out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key “%1” is not text for YAML; put it in quotes: &quot;%1&quot;</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Merging with “&lt;&lt;” is not supported; write the keys out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A list or a mapping cannot be a key; use a text</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>This is nested deeper than %n level(s); flatten it</source>
        <translation>
            <numerusform>This is nested deeper than %n level; flatten it</numerusform>
            <numerusform>This is nested deeper than %n levels; flatten it</numerusform>
        </translation>
    </message>
    <message>
        <source>The key “%1” stands here twice; remove one of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The aliases unfold to too many values; write fewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line is indented by a tab; YAML wants spaces</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not valid YAML: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text is larger than 16 MiB; split it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is nothing in the text</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a second document in the text; remove the line “---” and what follows it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is a container</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is a template; clone it and adopt the clone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it belongs to another castle (%1); destroy it there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is locked (%1); wait until that has ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it runs; shut it down first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is %1 of this castle already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is VM %2 already; take that one away first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is a copy of %1 with the same address inside; destroy it by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) cannot be adopted: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has no machine “%1”; it has %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no VM %1 in sight; %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its disks must be as the castle says, and they are never touched here (%1: %2, wanted %3); add or grow them by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <comment>a disk</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the address %1 of %2 belongs to VM %3 (%4) on %5, which is not of this castle; change the address, or remove that VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a finding and its remedy</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines of this castle exist and its secrets %1 are not here; restore the file from Git: without it nobody can talk to them, and new secrets would make a second cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the provider is not ready for this castle; nothing was done:
%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is protected; set metadata.protected to false first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd cannot be backed up into the folder %1; check who owns it, its permissions and whether its disk is full or mounted read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the snapshot %1 cannot be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds no whole snapshot of etcd; name another one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there are no secrets at %1; the first deploy makes them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a healthy voter of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is being written by somebody else; wait until that is over</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing can be written into the folder %1; check who owns it, its permissions and whether its disk is mounted read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be written whole, and nothing of it is left; make room on that disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may still have the data of etcd, and are a majority: give them some minutes to find each other. If they never will, name the snapshot with --from that shall take their place; nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane has data of etcd, and no snapshot lies in %1; name one with --from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to come back without its data of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not come back after its data of etcd was wiped; look at its console, then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd to come up on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd did not come up on %1 with that snapshot. “talosctl logs etcd” says why; run this again, perhaps with another one after --from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of etcd to come from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what %1 has is kept in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s secrets %1 are not here; restore the file from Git: without it nobody can talk to its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was given the snapshot by an earlier run and does not answer. Wait until it does, or start it; if it never will, destroy its VM. Then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; check its permissions and the free space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written; check its permissions and the free space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not YAML: a mistake of Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no secrets yet: the first deploy makes them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no cluster yet: the first deploy makes it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s files cannot be kept in Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n commit(s) of yours</source>
        <translation>
            <numerusform>%n commit of yours</numerusform>
            <numerusform>%n commits of yours</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 gets: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets. “castello identity new” makes an age identity and prints its recipient; put that into secrets.operators</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no operator&apos;s age identity in %1. “castello identity new” makes one, “castello secret set %2” stores one that you have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt gives %1 no more certificates for now: it had too many of late. For tries set components.certManager.issuer to staging; else it is asked again after the time that it names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the certificate of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet, and gets it when the entry in your DNS is seen, which can take some minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet, and gets it when the name leads to the ingress, on port 80 as well</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing</source>
        <comment>a value that is not there</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>something else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not as in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2, in Git %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is refused: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>and %n more</numerusform>
            <numerusform>and %n more</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is no longer in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it does not read the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it uses %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not compared: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux manages nothing on this cluster; deploy the castle first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux has no part “%1”; there are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not know the server of %1, and Flux must be told whom to trust; connect to it once with ssh, compare the fingerprint, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository could not be read: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux could not be checked: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has been changing this castle since %2</source>
        <comment>person and computer, time</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; wait until that run is over. If that computer is gone, its lock holds until %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs, but its host %2 is cut off from the others; see that the host reaches the others again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all services of the machine to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the iSCSI service to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume %1 to be ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control planes together</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>something answers at %1, port %2, the address meant for %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>something refuses connections at %1, the address meant for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>take it away from there, or choose other addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>if that is not a firewall, take the address away from there, or choose other addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory could not be asked for Talos %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory does not build Talos %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>choose a version that it has, up to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>try again later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in the same folder has its secrets in the same file, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>give each castle a folder of its own, or another secrets.bundle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no age identity in %1 that could open the castle&apos;s secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>connecting to the provider in the window makes one, and so does “castello identity new”; one that you have is kept by “castello secret set %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none of the castle&apos;s operators is you: its secrets could not be opened here again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add your recipient to secrets.operators: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make me an operator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd to come from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is kept in %1, %2</source>
        <comment>file, size</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd had been bootstrapped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a majority of etcd&apos;s members; %1 has its data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to say whether it has etcd data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>time to be synced and the container runtime to be healthy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd begins on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd to have %1 as a voting member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is one of %1 etcd members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has data of an etcd that the others are no members of: it was away while that was recovered. Take it out of the castle (absent: true) and deploy, then put it back and deploy again: it is made anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd to be healthy on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to leave etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has left etcd; %1 members remain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no other control plane answers; nothing was removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository is not open to everybody, and by https:// the cluster has no key to it; write gitops.workloads.remote with ssh://, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux to read the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux to read the repository: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this deploy key to be registered at the repository&apos;s server, to read and to write: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this deploy key to be registered at the repository&apos;s server, to read only: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot open an encrypted file of the workloads repository: it was encrypted for other keys than the cluster&apos;s. Encrypt it for secrets.cluster as well, push it, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot read a file of the workloads repository; correct it, push it, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux to begin with it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to take the changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) changed in %1</source>
        <translation>
            <numerusform>%n file changed in %1</numerusform>
            <numerusform>%n files changed in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>Flux&apos;s own objects</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the API to take %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reads %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>reads %1; has %n certificate(s) of the last cluster</source>
        <translation>
            <numerusform>reads %1; has %n certificate of the last cluster</numerusform>
            <numerusform>reads %1; has %n certificates of the last cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>is ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API to answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a control plane to hand out the kubeconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kept encrypted in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API to be ready at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>answers at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes node to be Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine to report its state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is no Kubernetes node any more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be allowed to leave: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stays cordoned, as somebody left it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>takes pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>takes pods again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes node to be deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux to let go of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository still asks for Longhorn, in lines that somebody changed: take %1 out there, and deploy again. Nothing was removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to be uninstalled: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to be uninstalled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is uninstalled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another machine answers at %1: its SMBIOS UUID is %2, not %3. Free the address, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no network card with the planned address %2; destroy and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no disk of %2 as planned; destroy and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets for %1 are not there; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is not %2 any more, or not surely ours: nothing was done to it. Look at it and plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the operator&apos;s identity from the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets are there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>made and encrypted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to take the castle&apos;s files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; kept at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; not kept in Git: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster to tell its certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the certificates of this cluster may not be kept, and the next one has to ask for new ones: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>goes on without</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there are none</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n kept</source>
        <translation>
            <numerusform>%n kept</numerusform>
            <numerusform>%n kept</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not in the castle any more; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another machine answers in place of %1; nothing was sent to it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the address of %1 is not known; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos API to answer at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has its config already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waits for its config at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>takes the config that an earlier run sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not wait for its config any more; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine to check the config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine to take the config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>took its config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos API to answer with the cluster&apos;s certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs Talos %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos API to answer with the cluster&apos;s certificate; it says: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>takes its new config when it starts again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has its new config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines are gone, but what is listed above is still there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the run finished, but the cluster does not match the castle; see the plan above and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the run ended well, yet something of the castle is there again; see the plan above and destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the copy of the repository in %1 cannot be used; delete that folder, and see that there is room on the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not let us in; load a key that may into the ssh-agent (ssh-add), or register yours there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not let us in; keep a token that may with “castello secret set NAME”, and name it in the castle as the repository&apos;s credentials</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not know the server of %1; connect to it once with ssh, compare the fingerprint, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not trust the certificate of %1; if it is your server&apos;s own, add its authority to those of the system</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>somebody changed %1 meanwhile; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no repository %1, or we may not see it; make an empty one there, or correct gitops in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not take the change; see what protects the branch %2 there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be reached; check the address and this computer&apos;s network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository in %1 cannot be used; see what “git status” says there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle lies in the repository %1, which is no clone of %2; correct gitops.infrastructure.remote, or move the castle&apos;s files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not on the branch “%2”, where the castle&apos;s files are to be kept; check that branch out, or correct gitops.infrastructure.branch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git is told to ignore %1, without which nobody else can reach the castle; take it out of .gitignore, or gitops.infrastructure out of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git is told to change %1 on its way (.gitattributes, filter=%2), which Castello cannot do; take gitops.infrastructure out of the castle, and commit its files yourself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has commits that %2 lacks; pull them there (git pull), and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has files already, and %2 is no clone of it; clone it, and move the castle&apos;s files into the clone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A line break or control character stands in a request or its credentials; enter them again without it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no address that can be used; write it as https://HOST or https://HOST:PORT.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written; is the disk full?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request to %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 could not be reached within %n second(s); check the address and that the server runs.</source>
        <translation>
            <numerusform>%1 could not be reached within %n second; check the address and that the server runs.</numerusform>
            <numerusform>%1 could not be reached within %n seconds; check the address and that the server runs.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, port %2, could not be reached; check the address and that the server runs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 took the request, but its answer was lost; whether it was done has to be looked up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>no answer within %n second(s)</source>
        <translation>
            <numerusform>no answer within %n second</numerusform>
            <numerusform>no answer within %n seconds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 did not answer within %n second(s).</source>
        <translation>
            <numerusform>%1 did not answer within %n second.</numerusform>
            <numerusform>%1 did not answer within %n seconds.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 broke the connection off before it had answered.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not take the whole of %2; it may lack room, or we the right to put a file there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The look at %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, port %2, did not answer in time; check the address, and that no firewall stands between.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, port %2, does not speak HTTPS; the usual port is %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 refused the connection after it had shown its certificate; the client certificate is probably not one of this cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be reached; check the address and that the server runs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 belongs to this cluster, but its certificate (fingerprint %2) was made out for another name or address. The cluster renews it soon after taking a new config; if it stays, check that the address is the right one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate of %1 is trusted, but made out for another name; use a name that it carries, or set its fingerprint to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 shows another certificate than the pinned one. If it was renewed and you trust it, set the fingerprint to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 shows a certificate that the pinned authority did not sign, or that is not valid now (fingerprint %2); check that the address belongs to this server. If its authority was made anew and you trust it, pin that one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 shows a certificate that the cluster&apos;s own authority did not sign (fingerprint %2); check that the address belongs to this cluster and that the secrets bundle is its own.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 shows a certificate that this computer does not trust. If it is your server, set its fingerprint to %2 after comparing it with the one that the server itself shows.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no SHA-256 fingerprint; write it as 32 pairs of hex digits: AA:BB:…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 does not say which versions it has; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 refuses the schematic; check the system extensions and kernel arguments.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 did not register the schematic; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 makes another image of the schematic than was planned; use a factory without a login.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 knows no such image; check the Talos version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 cannot make the image now; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image factory %1 does not hand out the image; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The kubeconfig cannot be used: “%1” is missing or wrong; fetch it again from a control plane.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready yet; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) still run on %1; see what holds them, then try again.</source>
        <translation>
            <numerusform>%n pod still runs on %1; see what holds it, then try again.</numerusform>
            <numerusform>%n pods still run on %1; see what holds them, then try again.</numerusform>
        </translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not allow this; fetch a new kubeconfig.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not have this object.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 cannot do this now; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not accept this request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready to answer; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 did not say whether it was done; look before repeating it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 failed; its own words follow.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API gave an answer that is no JSON; check that the endpoint is a Kubernetes API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 knows no objects of the kind %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no id, so its machines could not be told from other castles&apos;. “castello new FILE --from THIS” writes a copy with an id; or rehearse this one with --provider lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an example; write the address of your repository into the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no entry “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” in %2 is kept for %3, so it was not sent to %4, which the castle names. If that is your server, too, run: castello secret allow %5 https://%4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was never used; make a plan first, then it is kept for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The data centre restricts tags, and “%1” is not among those that are allowed; as the administrator add it under Datacenter, Options, User Tag Access, or set that to “free”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token lacks the right %2 on %1. “castello provider check” prints the commands that give what a deploy needs; by hand, give it to the token, and to its user only if that one is there for Castello alone.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token may not do this; “castello provider check” says which right is missing, and how to give it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is locked (%1); wait until that has ended, or have an administrator unlock the VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Something else is at work on the VM or the storage; try again when it has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM&apos;s configuration was changed meanwhile; look at it and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What was to be made exists already; look at whose it is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The template&apos;s storage cannot hold linked clones; write “linkedClone: false”, or move the template&apos;s disk to another storage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM runs already.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It cannot be taken away while it runs, is protected or is in use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox server knows no host of that name; correct it in the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What was asked for does not exist on the Proxmox server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox cluster has no quorum and changes nothing now; bring enough of its hosts back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The storage has no space left; make room there and run again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The task was broken off, as happens when the host restarts; what it did has to be looked up. Run again to go on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox could not do it: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox refused a value: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token was refused by %1; check that it is complete (USER@REALM!ID=SECRET), exists and has not expired.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot reach the host that this is about; check that the host is up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 passed the request on and got no answer; whether it was done has to be looked up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>task %1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 refused the login; check user name, realm (root@pam, name@pve) and password, and the code if one was asked for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not answer the login; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The second factor of %1 works in a browser only; make an API token and use that.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 wants the second factor of %2, and nobody is there to ask; use an API token, or start it yourself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox credentials are not complete; enter a token as USER@REALM!ID=SECRET, for example castello@pve!app=…, or a person as USER@REALM:PASSWORD.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer as a Proxmox server does; check the address and the port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The login to %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The login to %1 took too long; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has been out of reach for minutes, so that nobody knows how the task %1 %2 ended. Once it answers again, run this again: it looks first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The task %1 %2 has not ended yet; it goes on. Look at it on the Proxmox server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not take the login of %2 any more; start it again to log in anew.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>creates VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>clones VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>starts VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stops VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>shuts VM %1 down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restarts VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>destroys VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>moves VM %1 to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>takes a snapshot of VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>grows a disk of VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backs VM %1 up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>downloads %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer to download the image: %1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer to download the image for another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a task on %1 that brings an image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image is still being copied to %1; deploy again when it is there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image to be copied to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what became of the image; an answer was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to download the image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image to be sent to %1: %2 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>half of the image lies on %1, left by a copy that was broken off; remove %2 there and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another way: %1 cannot reach the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lies on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory to know the schematic</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory to build the image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the download ended well and the image is not on %1; look at the task in Proxmox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If another cluster uses the same storage, or the host was set up anew, disks with this VMID may be somebody else&apos;s. Remove them by hand only if no cluster on that storage has a VM with this VMID and nobody needs what is on them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 in the pool %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 has no storage %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 is not active on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“pvesm status” on that host says why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks on %1 take %2, and %3 has %4 left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this storage gives every disk its whole size at once; make room, or smaller disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks on %1 may grow to %2, and %3 has %4 left</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>thin storage takes them until it is full; make room, or smaller disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 does not take “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>allow it with “pvesm set %1 --content %2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the host %1 has %n core(s), fewer than %2 shall have</source>
        <translation>
            <numerusform>the host %1 has %n core, fewer than %2 shall have</numerusform>
            <numerusform>the host %1 has %n cores, fewer than %2 shall have</numerusform>
        </translation>
    </message>
    <message>
        <source>Proxmox does not start such a VM; give it fewer cores, or another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the processor of %1 lacks %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos needs x86-64-v2; place the machines on a host with a newer processor, or, when this host is a VM itself, give it the CPU type “host”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines on %1 take %2 of memory; it has %3, of which %4 are free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stop other VMs there, give the machines less memory, or place some on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 keeps the rights that it has. What it lacks itself, its token lacks, too; a token of a user made for Castello, like castello@pve!app, has all that it is given</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>rights of its own there would replace those that %1 has from above; use a token of a user made for Castello, like castello@pve!app</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the clock of %1 is %n second(s) ahead of this computer&apos;s</source>
        <translation>
            <numerusform>the clock of %1 is %n second ahead of this computer&apos;s</numerusform>
            <numerusform>the clock of %1 is %n seconds ahead of this computer&apos;s</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>the clock of %1 is %n second(s) behind this computer&apos;s</source>
        <translation>
            <numerusform>the clock of %1 is %n second behind this computer&apos;s</numerusform>
            <numerusform>the clock of %1 is %n seconds behind this computer&apos;s</numerusform>
        </translation>
    </message>
    <message>
        <source>certificates would not be valid yet, or not any more; have both follow the same time: “timedatectl set-ntp true”, here, and “chronyc tracking” there says how far off it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no pool %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make it with “pveum pool add %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no host %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 is not online</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>switch it on, or place its machines elsewhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 could not be asked: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“pvecm status” on a host says whether they reach each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 has no bridge %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make it on the host under System, Network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make it on the host under System, Network, or use one that it has: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1 Talos installs itself from its ISO: the storage %2 takes no disk images to import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1 Talos installs itself from its ISO: Proxmox VE %2 imports no disk images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>importing is quicker; “pvesm set %1 --content %2” allows it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>importing is quicker; 8.4 and later do it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox VE %1 imports no disk images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>update it to 8.4 or later, or write image: auto, so that Talos installs itself from its ISO</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>as the administrator run on a host: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no right to let %2 fetch images: this computer fetches them and sends them there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lacks %3 on %4 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no rights at all at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a token with privilege separation has only what is given to it and to its user; as the administrator run on a host: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3 is no template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“qm template %1” on that host makes it one, for good; it must be off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 is on %2, and %3 has none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a clone comes to be where its template is: make a template on %1, too, and write the name that both have; or place the machines on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make one from a Talos disk image (nocloud) with a cloud-init drive, correct the name, or take the line away, so that Castello fetches an image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to show a template to the token, as the administrator run: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no template %2 that the token may see</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 of the template %2 cannot hold linked clones (%3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 on %2 has no disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 on %2 has the disks %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it must have one, scsi0, with Talos on it; data disks are made by Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disk of the template %1 has %2, more than %3 shall have</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disks do not shrink: ask for %1 or more as systemDisk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 has cloud-init files of its own (cicustom)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its clones would not get their addresses; “qm set %1 --delete cicustom” takes them away</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the template %1 has %n network card(s); only the first one gets an address</source>
        <translation>
            <numerusform>the template %1 has %n network card; only the first one gets an address</numerusform>
            <numerusform>the template %1 has %n network cards; only the first one gets an address</numerusform>
        </translation>
    </message>
    <message>
        <source>remove the others from the template</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n template(s) on %1 are called %2</source>
        <translation>
            <numerusform>%n template on %1 is called %2</numerusform>
            <numerusform>%n templates on %1 are called %2</numerusform>
        </translation>
    </message>
    <message>
        <source>write the VMID of the right one: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a VM %1 on %2, %3. Unless its task still runs it is a remnant: have an administrator run qm unlock %1 and qm destroy %1 there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>which the token may not see</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>locked (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a lock of Proxmox that something else holds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another look at VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of the castle %2, made by Castello. The next line says whose it is: leave it as it is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 to appear; the answer to the create call was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image %1 is not on %2 any more; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is not exactly one template %1 on %2; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 is no template any more; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template of %1 has the disks %2; it must have one, scsi0, with Talos on it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 to be unlocked (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMID %1 has a VM that the token may not see; deploy again, and %2 gets another one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox to say whether VMID %1 is free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 was created and is not there; look at its task in Proxmox and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is VM %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager has given VM %1 up after an error and switches it neither on nor off. Have an administrator see why (Datacenter, HA) and run “ha-manager set vm:%1 --state disabled” on a Proxmox host; then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager leaves VM %1 as it is, whatever it is asked for. See under Datacenter, HA that it is active and armed, then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is not %2 any more, or not surely ours: nothing was done to it. Look at it in Proxmox and plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 of %2 is gone; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what became of VM %1; an answer was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is up to date</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>has %n core(s) and %1</source>
        <translation>
            <numerusform>has %n core and %1</numerusform>
            <numerusform>has %n cores and %1</numerusform>
        </translation>
    </message>
    <message>
        <source>is large enough</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has no ISO in its drive</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>starts from its disk alone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine to shut down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is gone; disks with its VMID are still there: %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is still on its way to another host; run again when it has arrived. If Proxmox shows no such task, the migration was broken off: have an administrator run qm unlock %1 on %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer the other hosts of its Proxmox cluster, so that nothing can be done to VM %2 there, which may run on. See that the host is up and reaches the others, then run again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is on its way to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 to arrive on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; make its parent writable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing can be written in %1; make room there, or make the folder writable, and run again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another run of this castle is in progress since %1 (process %2); wait for it, or end it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is nobody to encrypt to; name at least one age recipient</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>none of the %n age identities opens the file; ask one of its recipients to add you</source>
        <translation>
            <numerusform>the only age identity at hand (%n) does not open the file; ask one of its recipients to add you</numerusform>
            <numerusform>none of the %n age identities opens the file; ask one of its recipients to add you</numerusform>
        </translation>
    </message>
    <message>
        <source>the passphrase is empty; give one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the passphrase does not open the file; check it and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is a private age identity; give the public recipient, which begins with age1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>hardware recipients (%1…) are not supported; use an X25519 recipient (age1…)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>recipients of the age plugin %1 are not supported; use an X25519 recipient (age1…)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not an age recipient; copy the whole line that begins with age1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>identities of age plugins are not supported; use an X25519 identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is a public age recipient; give the identity, which begins with AGE-SECRET-KEY-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not an age identity; copy the whole line that begins with AGE-SECRET-KEY-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 of the age keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no age identity in the text; give a line that begins with AGE-SECRET-KEY-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file %1 cannot be read; check who owns it and its permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file %1 cannot be written; check who owns its folder and the permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file %1 could not be written whole and was left as it was; make room on the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be made; check the permissions of the one above</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>secrets of the environment cannot be changed from here; set %1 where Castello is started</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the environment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system keychain refused; unlock it and allow Castello to use it</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the system keychain did not answer within %n minute(s); unlock it and try again</source>
        <translation>
            <numerusform>the system keychain did not answer within %n minute; unlock it and try again</numerusform>
            <numerusform>the system keychain did not answer within %n minutes; unlock it and try again</numerusform>
        </translation>
    </message>
    <message>
        <source>the system keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not hold Castello&apos;s secrets; move it away to begin a new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the passphrase file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos secrets bundle cannot be used: %1: %2; restore the file from Git or a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the text is missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not base64 of 32 bytes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not a token of the form abcdef.0123456789abcdef</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not base64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make the Talos secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there must be exactly one of secretboxencryptionsecret and aescbcencryptionsecret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 of the Talos secrets bundle is not YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no Talos secrets bundle at %1; deploy makes one, or take it from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets would be encrypted to operators of whom none is you; add your age recipient to secrets.operators of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file has no age recipient; add one with sops updatekeys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none of your age identities opens the file; give the identity of one of its recipients: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file was changed after it was encrypted: its MAC does not fit; take it from Git again, or edit it with sops</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only a mapping without a key “sops” can be encrypted; rename that key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file has keys that are not age keys, which would be lost; edit it with sops</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 of the SOPS file is not YAML, or begins a second document</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 of the SOPS file has no “=”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no line of an environment file; write it as one value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SOPS file has more than one rule about what is encrypted; keep one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SOPS file&apos;s key is shared among key groups (key_groups), which is not supported; use one group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SOPS file selects by comments (%1), which is not supported; use encrypted_regex</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file is not encrypted with SOPS: it has no mapping “sops”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a whole number has more than 64 bits; write it as a text in quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a number is infinite or none at all; write it as a text in quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value is not text; decrypt the file with sops itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is not a value that SOPS encrypted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 sent an etcd snapshot that is not whole; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no etcd data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The call to %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gave an answer that Castello cannot read; check that Talos runs there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer now; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 broke off before it said whether it was done; look at the machine before repeating it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not accept this; correct what it names.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not have this.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On %1 this was done before.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot do this in its present state; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not allow this; the client certificate needs the role os:admin, and in maintenance mode only reading and applying a config are allowed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not ready to answer; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 took too long; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Talos version on %1 does not know this call.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 failed; its own words follow.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos gave an empty answer; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos says something about “%1” that Castello cannot read; its version may be too new.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 that machines run on.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Three machines that run Kubernetes itself; the cluster survives losing one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines that run your applications. Change how many they are at any time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses for machines, and how they reach the outside.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage that replicates every volume across several machines.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MetalLB: gives services addresses of your network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ingress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik: routes host names to applications.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cert-manager: gets certificates from Let&apos;s Encrypt and renews them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keeps the cluster in sync with your Git repo.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A Git repository: for the castle&apos;s own files, and for what Flux reads.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Application</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your own app from an image: a blog, a shop.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>how many machines are in a state: 3 running</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: this castle requests %2. The host&apos;s capacity is not known yet; Plan or Refresh reads it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>capacity of a host: 12 of 24</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 in all; %3 used by others, %4 by this castle, %5 planned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%L1 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%L1 MiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cores</source>
        <comment>capacity of a host</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>memory</source>
        <comment>capacity of a host</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disk</source>
        <comment>capacity of a host</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not placed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drag these onto a host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on host %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on no host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no longer in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Worker</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2</source>
        <comment>kind and name of an item</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln machine(s)</source>
        <translation>
            <numerusform>%Ln machine</numerusform>
            <numerusform>%Ln machines</numerusform>
        </translation>
    </message>
    <message>
        <source>gateway %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%Ln replica(s)</source>
        <translation>
            <numerusform>%Ln replica</numerusform>
            <numerusform>%Ln replicas</numerusform>
        </translation>
    </message>
    <message>
        <source>workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>infrastructure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read; items are placed anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is damaged or of another version; items are placed anew, and saving replaces it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written; the castle itself was saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not deployed</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to be created</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to be changed</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to be destroyed</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in progress</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not ready</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>drifted</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>destroyed</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Usage: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>say what to do; “castello help” lists the commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is a castle, and there is no display to show it on; say what to do with it, for example “castello validate %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is a file, but none with the name of a castle; castles end in .castle.yaml</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no command; “castello help” lists them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>say what to do with “%1”:
%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 does not belong to this command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>wrong number of arguments</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--speed takes a number from 1 to 1000</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--role takes one of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--hours takes a number from 1 to 87600</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lab speed, times real time: 1 to 1000</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>where secrets are: keychain, environment or file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>do not ask</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>plan the destruction</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only when its lifetime is over; else do nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>do what this plan says, and nothing else, without asking</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what to start from: another castle than the sample, or a snapshot of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what its owner may do: os:admin, os:operator, os:reader, os:etcd:backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>how long it is valid; a year if not said</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print JSON</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deploy a castle in the lab, from nothing, and show what came of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>check a castle; nothing is contacted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>write every file that follows from a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show what a deploy would do; exit code 2 when that is something</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create or update the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>destroy every machine of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show the status</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print what kubectl needs to reach the cluster, as its administrator: a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print what talosctl needs to reach the machines: a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make a VM that lost its marks, or was made by hand, a machine of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>save an etcd snapshot beside the castle, encrypted for its operators</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restore etcd after half or more of the control planes were lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>list the Talos images that lie on the castle&apos;s storages</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>delete those that this castle does not use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print what an administrator runs there to make a token with just the rights needed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change one value in a castle file and nothing else in it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>write a castle with an identity of its own, from the sample or from another castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print the castle&apos;s Talos secrets in clear, as talosctl reads them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make the operator&apos;s age identity, keep it in the key store and print its recipient</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print the recipient of the operator&apos;s age identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make the age identity that the cluster gets, which opens encrypted workloads and nothing else, and print its recipient</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print the key with which the cluster reads the workloads repository, to be registered there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reconcile now, and wait until everything, or one part such as longhorn, is in sync with Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show how the cluster differs from the workloads repository, and change nothing; the exit code is 2 when it does</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>suspend Flux for everything, or one part</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>resume what was suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>store a secret, read from the terminal or standard input</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>let castles send a provider&apos;s credentials to one more server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remove a secret from the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show the lab and what is in it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty the lab; from now on it plays that release of Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stop the lab; its state is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>put a VM that is not ours into the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>clone a VM in the lab by hand, with its tags and description</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cut a host&apos;s power, for two minutes or so many seconds of the lab&apos;s time; 0 is for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>error</source>
        <comment>severity of a rule</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning</source>
        <comment>severity of a rule</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello %1: Talos Linux clusters on Proxmox VE, from one file and back.

Usage: castello [FILE] opens the window, castello COMMAND works without one:

</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>
“castello help COMMAND” tells its options, “castello help rules” what a castle is checked for.
Exit codes: 0 done or no change, 1 error, 2 the plan has changes.
</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no lifetime; write one, for example metadata.lifetime: 12h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines of %1 do not tell since when they are there; destroy it without --expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not there: there is nothing to destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 expires on %2: nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n minute(s)</source>
        <translation>
            <numerusform>%n minute</numerusform>
            <numerusform>%n minutes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n hour(s)</source>
        <translation>
            <numerusform>%n hour</numerusform>
            <numerusform>%n hours</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s)</source>
        <translation>
            <numerusform>%n day</numerusform>
            <numerusform>%n days</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd has lost its majority for good. It is recovered from the data of %1, the newest there is; they are kept beside the castle first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has lost its majority for good. It is recovered from %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lost is everything that was done in the cluster since %1, %2 ago.</source>
        <comment>time, age</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lost is everything that was done in the cluster since that file was made.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is wiped but for its config and its data disks, and starts anew.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs pods: Longhorn replicas on its system disk are lost. A volume with no other replica is lost too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If %1 can come back, stop here and start them: then nothing is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer and may have old data of etcd: it must not come back with them. Start its host without its network, and destroy its VM there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes on other disks keep their data; Longhorn forgets replicas that are newer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the snapshot of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An operator opens it by hand: age -d -i IDENTITY-FILE %1 &gt; etcd.db</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted, since there are newer ones: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Type the castle&apos;s name to go ahead:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no workloads repository; set versions.flux and gitops.workloads.remote</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in sync</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is read without a key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Register this key at %1, to read and to write; the cluster has its other half:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Register this key at %1, to read only; the cluster has its other half:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set secrets.cluster of the castle to this recipient; then the cluster opens what is encrypted for it, and nothing else:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what was read makes no castle; please report it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 exists; name another file with --out</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Wrote %1 with %n machine(s).</source>
        <translation>
            <numerusform>Wrote %1 with %n machine.</numerusform>
            <numerusform>Wrote %1 with %n machines.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 holds an operator&apos;s identity already; “castello identity show” prints its recipient. Replacing it would lock you out of your castles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kept in %1 as “%2”. Make a copy of that entry in a safe place: whoever loses it loses the castles&apos; secrets. Recipient:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds no operator&apos;s identity; “castello identity new” makes one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (not shown):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kept in %1 as “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>As before it is for %1 only.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castles may send “%1” to %2 now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not in %2 any more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no VMID; write a number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab does not run; a rehearsal starts it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is running at %1 times real time; its Proxmox is %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab does not run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab has ended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) is in the lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is a clone of VM %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no number of seconds; write one, or 0 for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is off, and stays so.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 is off; it comes back in %n second(s).</source>
        <translation>
            <numerusform>%1 is off; it comes back in %n second.</numerusform>
            <numerusform>%1 is off; it comes back in %n seconds.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 has errors; nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle or the cluster has changed since the plan was made, and more would have to be done; nothing was done. Review what is planned now, and plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything on these machines will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go ahead? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning: %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>    most likely: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left over: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: no VM, disk or other resource of %1 is left. Images stay for the next time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the plan cannot be written to %1 (%2); choose another place</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the plan %1 was made for another castle file, for this one before it was changed, or for another place (the lab, or your providers); nothing was done. Make the plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machine config: other values of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (was %2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>  Git: %n file(s) of the workloads repository</source>
        <translation>
            <numerusform>  Git: %n file of the workloads repository</numerusform>
            <numerusform>  Git: %n files of the workloads repository</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>        and %n more</source>
        <translation>
            <numerusform>        and %n more</numerusform>
            <numerusform>        and %n more</numerusform>
        </translation>
    </message>
    <message>
        <source>  Flux reconciles: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to destroy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>note: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waits for its config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>joining</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ready</source>
        <comment>a part that Flux brings about</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 on %2: %3 of %4 machines Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lab (simulated)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  expires on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  not touched: VM %1 (%2) on %3: %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · not ready yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · switched off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, since %2</source>
        <comment>what a provider is at, and a time</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Provider task</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster patches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group patches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine patches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Address, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MAC, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none yet; %1 %2 if that is free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drift</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n drawn here</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n drawn here</numerusform>
            <numerusform>%n drawn here</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 in use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cores</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, from before it was renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none yet; “Save as” gives one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, %2</source>
        <comment>a field and the network or disk that it is of</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>group %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host’s name in %1. Another name means another host: machines that were made on the old one move.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Provider %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines are called after it: NAME-1, NAME-2. A new name keeps the machines and their addresses; their host names change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What groups and providers call this network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its namespace on the cluster too. Under a new name it is another application, which does not see what the old one stored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What groups call this provider: NAME/HOST.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Version</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n items</source>
        <translation>
            <numerusform>%n items</numerusform>
            <numerusform>%n items</numerusform>
        </translation>
    </message>
    <message>
        <source>Selection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is changed here is changed in all of them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Items of different kinds have no fields in common.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ×%2</source>
        <comment>a group and how many machines it has</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VIP</source>
        <comment>shared address of the control planes</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s)</source>
        <translation>
            <numerusform>%n replica</numerusform>
            <numerusform>%n replicas</numerusform>
        </translation>
    </message>
    <message>
        <source>production</source>
        <comment>issuer of certificates</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>staging</source>
        <comment>issuer of certificates</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castle %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Control plane %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Worker %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Network %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Repository %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Application %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has errors</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has warnings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has hints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>replace</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>destroy</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no change</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>data disk %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 on %2, %3 cores, %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 · %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>why</source>
        <comment>reason of a change in the plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lost forever</source>
        <comment>data in the plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new</source>
        <comment>file of a repository</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed</source>
        <comment>file of a repository</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted</source>
        <comment>file of a repository</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is read first</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) in Git</source>
        <translation>
            <numerusform>%n file in Git</numerusform>
            <numerusform>%n files in Git</numerusform>
        </translation>
    </message>
    <message>
        <source>secrets of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>made once, kept encrypted beside the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1; shared, so it stays after a destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>bootstrapped once, on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs on the cluster and keeps it in sync with Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n part(s) managed by Flux</source>
        <translation>
            <numerusform>%n part managed by Flux</numerusform>
            <numerusform>%n parts managed by Flux</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n machine(s)</source>
        <translation>
            <numerusform>%n machine</numerusform>
            <numerusform>%n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>note</source>
        <comment>line of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle was never saved, so there is nothing on disk to compare with. Save it first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is encrypted, so it cannot be compared here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No difference: %1 is as shown here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle no longer gives this file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the text: “%1”, line %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle would ask for other addresses than these have: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API would leave %1, where every kubeconfig that was handed out looks for it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing happens to them before you deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Readdress %n running machine(s)?</source>
        <translation>
            <numerusform>Readdress %n running machine?</numerusform>
            <numerusform>Readdress %n running machines?</numerusform>
        </translation>
    </message>
    <message>
        <source>Change a running cluster&apos;s address?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Change the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>done</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>failed</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cancelled</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>skipped: an earlier step failed</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>skipped: the run was stopping</source>
        <comment>state of a step</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello knows no web interface of this provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a machine or a host first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab has no web interface; switch to the castle&apos;s own providers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This machine has no VM yet; a deploy makes it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;in the browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No browser could be opened here. The address is:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3: %4 cores, %5, disks %6</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its notes, which stay:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It becomes %1. Its disks stay as they are; what changes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  its SMBIOS UUID, its tags, a last line in its notes: whose it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no VMID; Proxmox shows it before the VM&apos;s name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt it? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in use by this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No Talos image lies on the castle&apos;s storages; a deploy fetches what it needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to delete: no Talos image lies there that this castle does not use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other castles that use one of these fetch it again when they need it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete them? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  certificate %1
  signed by %2, valid until %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  made out for other names: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>  Proxmox VE %1, %n host(s), as %2</source>
        <translation>
            <numerusform>  Proxmox VE %1, %n host, as %2</numerusform>
            <numerusform>  Proxmox VE %1, %n hosts, as %2</numerusform>
        </translation>
    </message>
    <message>
        <source>A deploy has what it needs there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” names no token; write USER@REALM!NAME, like %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source># for %1, as root on one of its hosts; the token&apos;s secret is printed once:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no entry “%1” in %2 yet: enter the token&apos;s secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Connect to Proxmox VE…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to Pro&amp;xmox VE…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Brings a Proxmox server&apos;s hosts into the castle: certificate, token, rights, storages</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open &amp;in Proxmox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written; the next preview has nothing to compare with</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lab does not run, and its secrets are gone with it: deploy to it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was done meanwhile</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is destroyed: no VM, disk or other resource is left.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The drawing and the images stay: you can deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 is deployed: %n machine(s) are ready.</source>
        <translation>
            <numerusform>%1 is deployed: %n machine is ready.</numerusform>
            <numerusform>%1 is deployed: all %n machines are ready.</numerusform>
        </translation>
    </message>
    <message>
        <source>This was a rehearsal: nothing left this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All steps are done, but verification failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan again: the new plan says what is still to do.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the new plan and run it: it shows what differs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) remain.</source>
        <translation>
            <numerusform>%n step remain.</numerusform>
            <numerusform>%n steps remain.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) are done and stay done.</source>
        <translation>
            <numerusform>%n step are done and stay done.</numerusform>
            <numerusform>%n steps are done and stay done.</numerusform>
        </translation>
    </message>
    <message>
        <source>You cancelled the deploy of %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You cancelled the destruction of %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume continues from here; Destroy removes what exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume continues from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Most likely: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n of them waited for what failed.</source>
        <translation>
            <numerusform>%n of them waited for what failed.</numerusform>
            <numerusform>%n of them waited for what failed.</numerusform>
        </translation>
    </message>
    <message>
        <source>Make sure the provider is reachable, then Retry: it continues from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause, then Retry: it continues from here and repeats nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Warning: %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab stopped during the run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry starts a new lab. It is empty, so everything is created again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You cancelled before anything was done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan again when you are ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause, then plan again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing was done: the cluster has changed since this plan was made.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look at the new plan and start again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to destroy: nothing of %1 exists here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to do: everything is up to date.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 here, %2 on real hardware</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the castle an identity</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open r&amp;ecent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Run</source>
        <comment>menu</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Qt&apos;s TLS backend for OpenSSL cannot be loaded, and Talos&apos;s Ed25519 certificates need it; install OpenSSL 3 and Qt&apos;s plugin tls/qopensslbackend, or unpack Castello&apos;s archive again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a TLS handshake with Ed25519 certificates failed, so no Talos machine can be reached; check that Qt and Castello use the same OpenSSL 3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>icons cannot be drawn; install Qt&apos;s SVG plugins</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The window, its dialogs and TLS with Ed25519 work.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” holds an age identity, which is sent to no server; name the entry of a token. If you did not write this castle, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not Ready at this moment: %1. If that lasts, a deploy says what Talos knows of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with “cni: none” the deploy stops where the pod network is due, unless a patch brings one; with “cni: cilium” Castello installs it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No changes; a deploy would only wait for machines to be Ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take %1 or later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 runs, and it is upgraded one minor version at a time: %3. Write each, or its newest patch release, as versions.%4 and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is %1, written or by default, and it reaches to %2. %3 is free.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is no age recipient; copy a whole one (age1…, age1pq1…), or an SSH public key (ssh-ed25519 …, ssh-rsa …) without commas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos refuses %1 beside the document %2, which replaces it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write it as a patch with “apiVersion: v1alpha1” and “kind: %1”, or keep an older versions.contract.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This patch mounts /var/lib/longhorn, which lies on the system disk; take that mount out unless replicas live there: the castle&apos;s Longhorn uses /var/mnt/longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This does not fit here; write it like %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is no certificate; paste the PEM of the authority that signed the server&apos;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “registry”; “castello secret set registry” keeps USER:PASSWORD there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle still needs the internet; write %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt is on the internet; take this component out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take one of these, or Talos %1. On a living castle upgrade Talos first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 asks for Kubernetes v1.%3 or later; raise versions.kubernetes, or take an older %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn is untested with this contract; v1.13 is the safe choice.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no login of a registry; keep USER:PASSWORD there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos to be in its stage “running”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is in maintenance mode again: its installation failed, or it was restarted meanwhile. See that it can pull its installer image, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos to run from its disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleting takes Datastore.Allocate, which lets a token delete anything on %1, so Castello asks for it nowhere. As root on %2 run: pvesm free %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not the file that %2 needs; fetch %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>if it is a VNet, SDN.Use on /sdn/zones/ZONE/%1 is missing; Datacenter, SDN, VNets shows its ZONE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not let the token set these tags: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>under Datacenter, Options, set User Tag Access to “free”, or to “list” with these among its Predefined Tags; none of them may be among the Registered Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>post-quantum keys need OpenSSL 3.5 or later; use Castello&apos;s portable archive, which brings it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is no whole private key in OpenSSH&apos;s form; “ssh-keygen -p -f FILE” writes that form</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>age does not take this SSH key; give a whole one of type ssh-ed25519, or ssh-rsa with 2048 bits or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SSH key has a passphrase; give one without, or make an age identity with “castello identity new”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show, then write a redacted archive for a bug report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>upload the Talos image from a file; without IMAGE, say which to fetch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing was stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is there already; name another file with --out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>That is the whole report. What looks like a secret was taken out; names and addresses of your machines and servers were not. It is sent nowhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write it? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The report is %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  sending %1 as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No image is missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no TLS; write https://, or take its authority out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 is not in the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put it back, or take out what names it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 leads back to itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take this entry out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: a file is no YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has an encrypted file and no spec.decryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give it the provider sops and the Secret with the key, or start kustomize-controller with --sops-age-secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 before %3, which defines that kind, can be installed; a new cluster stops here unless something else installs the definitions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move it into another Kustomization, which depends on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 while the webhook of %3 may not answer yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 while %3 may not have defined that kind yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is Ready before its release is; give it “wait: true”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 without waiting for %3, which defines that kind; on a new cluster it fails until it is retried</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add %1 to its dependsOn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 waits for %2, which is not in the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put that back, or take it out of dependsOn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These wait for each other for ever: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take one dependsOn out. With “wait: true” a Kustomization also waits for those that it applies.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The same holds for: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 waits for %2, and seems to use nothing of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without that dependsOn, %1 answers about %2 s sooner.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename chart %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>manifests get comments that lead editors to their schemas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is for Renovate, should you let it in; versions that it raises are taken over into the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>gotk-components.yaml names its controllers, so that Renovate keeps them all</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>your own apps wait for storage and ingress only, and Flux no longer prunes their claims, namespaces and definitions: delete those with kubectl</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>chart indexes are read every hour, so that new versions are found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>releases are ready only once their LoadBalancer addresses are assigned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik is rolled out anew: it redirects to HTTPS only with cert-manager, and permanently only with production certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cert-manager is rolled out anew: it checks DNS challenges at public resolvers, not at your router</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cilium&apos;s agents are rolled out once: they get SYSLOG, also in the control planes&apos; configs, and a source that spares new clusters such a restart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 went from %2 to %3 in the workloads repository; the castle&apos;s file takes that over</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was changed in the workloads repository, to %2, and in the castle; the castle&apos;s %3 replaces it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn %1 has no API v1beta1, and its upgrade would stop at definitions that still have it (longhorn/longhorn#12812). First move their stored versions to v1beta2, as the important notes of Longhorn 1.10 say, and set spec.conversion of each to {strategy: None}; then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gateway API has its definitions, and no Gateway: the castle has no ingress</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik redirects to HTTPS, where the Gateway has no listener; write the names of your routes as its hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Gateway&apos;s hosts get no certificate: the castle has no cert-manager</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt certifies %1 by DNS only; write each name, or set components.certManager.challenge</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browsers will warn of %1: its certificate is one of Let&apos;s Encrypt&apos;s staging</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Once that one has come, write production.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a release and its namespace</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write up to %1 small letters, digits and dashes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is the name of a component; take that, or give the chart another name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the chart a namespace of its own, or kube-system.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is no address of a chart; write https:// of its Helm repository, or oci:// of the chart itself, without a login</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no name of a chart; write it without its repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no “%1” to wait for; there are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 waits for charts that wait for each other; take one “after” out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These values look like secrets, and go into Git in clear: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep them in an encrypted Secret below apps/, and name that in the values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “alerts”; “castello secret set alerts” keeps the webhook&apos;s address there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prometheus cannot work in so little; write 1GiB or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux&apos;s own manifest could not be fetched: %1. Generate again later, or let “flux bootstrap” write %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>alerts need the address of their webhook, and %1 has no “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no address of a webhook; keep its https://… there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 was changed meanwhile; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs %2, which somebody took out of the workloads repository; put it back, or take it out of dependsOn there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any Helm chart, with its values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gateway API: HTTPRoutes beside Ingresses, served by Traefik.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Metrics</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>metrics-server: for kubectl top and autoscalers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prometheus, and Grafana with dashboards.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sends Flux failures to a chat or a webhook.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>when Flux fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>up about %n min after Flux</source>
        <translation>
            <numerusform>up about %n min after Flux</numerusform>
            <numerusform>up about %n min after Flux</numerusform>
        </translation>
    </message>
    <message>
        <source>find cycles, races and needless waits in a castle&apos;s workloads repository, or in any Flux repository in FOLDER, and tell when each application will answer; PATH is one cluster&apos;s folder in it. The exit code is 2 with errors or warnings</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On a new cluster, estimated time from Flux&apos;s start until these answer:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, after %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds no Kustomization of Flux; name the top of a Flux repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository has no folder %1; name one from its top, or none</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2, %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n Kustomization(s)</source>
        <translation>
            <numerusform>%n Kustomization</numerusform>
            <numerusform>%n Kustomizations</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n HelmRelease(s)</source>
        <translation>
            <numerusform>%n HelmRelease</numerusform>
            <numerusform>%n HelmReleases</numerusform>
        </translation>
    </message>
    <message>
        <source>Not read (another source, or a variable in the path): %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  missing, since Flux does not apply it: %1. Deploy, or put back what was taken out of the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its release on the cluster, and its namespace unless another is given. Under a new name it is installed anew, and does not see what the old one stored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Chart %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>.sourceignore no longer hides Markdown files from a configMapGenerator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn checks an upgrade before it begins</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn reserves 10 % of new disks instead of 30 %, and fills disks to 90 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 runs, and cannot be downgraded to %3, which the workloads repository has in the place of %4; revert that there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 runs, and cannot be downgraded to %3; write %2 as %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these are under HA, so that the HA manager is asked to stop and start them: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual address is in “%1”, where %2 has no card to hold it; take an address of one of its networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux deletes the claims of your own apps, with their data, when their lines go from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the unused disk %2, which keeps its room until you remove it under Hardware, or the machine goes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be a hostname</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another machine is called “%1”; give this one another hostname</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line is Markdown&apos;s fence around code; remove it, and the one at the end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a no-break space, as web pages have them; YAML wants a plain one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 of the SOPS file is not YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is no talosconfig whose current context has ca, crt and key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the talosconfig names no machine; add one with “talosctl config endpoint”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only the role os:admin may read a machine&apos;s config; take a talosconfig that has it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has no address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>does not answer, and what it would tell is missing: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The import was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ask the machines that this talosconfig leads to; nothing is changed there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make a castle of a living cluster, or of its files or folder: machine configs, talhelper, topf, Terraform</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>take over the secrets of a cluster that lives: of its machines, a secrets.yaml, a control plane&apos;s config or a Terraform state, also encrypted by SOPS; - is standard input</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name the files or the folder of a cluster, or a talosconfig with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Before a deploy, look at what was assumed and left out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name either the file with the secrets, or a talosconfig with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has the cluster&apos;s secrets now, encrypted, in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>They are in clear in %1: keep it where nobody else reads it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n more, which --json names</source>
        <translation>
            <numerusform>%n more, which --json names</numerusform>
            <numerusform>%n more, which --json names</numerusform>
        </translation>
    </message>
    <message>
        <source>Volumes without any replica: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes with fewer replicas: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a pod until one starts elsewhere: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>With fewer replicas: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What ran there is not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No application has a pod there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Needs attention no longer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes in Git are not applied through it; what is running stays up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody suspended it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot reconcile it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that its names lead to the castle, or that the DNS token is valid; its events say what was refused.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browsers and programs refuse %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate has expired: it could not be renewed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its renewal has been due for more than a day.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>It expires in %n day(s).</source>
        <translation>
            <numerusform>It expires in %n day.</numerusform>
            <numerusform>It expires in %n days.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>%n day left</numerusform>
            <numerusform>%n days left</numerusform>
        </translation>
    </message>
    <message>
        <source>No certificate is issued.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Healthy</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Progressing</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspended</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unknown</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Degraded</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failed</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Provider</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Claim</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Service</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volume</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Certificate</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>under 1 min</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>first seen now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 min</source>
        <comment>age</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <comment>age</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 d</source>
        <comment>age in days</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>at least %1</source>
        <comment>age</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Likely cause: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Consequence: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remedy: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Message: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing of this castle is deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n thing(s) need attention, first: %1 %2 (%3).</source>
        <translation>
            <numerusform>%n thing needs attention: %1 %2 (%3).</numerusform>
            <numerusform>%n things need attention, first: %1 %2 (%3).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Nothing needs attention; %n thing(s) are progressing.</source>
        <translation>
            <numerusform>Nothing needs attention; %n thing is progressing.</numerusform>
            <numerusform>Nothing needs attention; %n things are progressing.</numerusform>
        </translation>
    </message>
    <message>
        <source>Everything is healthy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything has been healthy for %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its server has lost its power or its network, or this computer has no way there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the server is on, and that this computer is on its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its server answers, and does not tell what is there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its hosts and VMs are not seen, and nothing can be deployed there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host has lost its power or its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Switch it on, or look at its cables; the VMs start with it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Down with it: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its provider reports no status.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the provider first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its machines stay up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host is cut off from the other hosts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the hosts reach each other again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its machines stay up, but their VMs cannot be changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not run as it should.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its log says why; the kernel&apos;s log says what it waits for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its host %1 is offline.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the host back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its VM was deleted, or is no longer marked as the castle&apos;s.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Look at the plan: a deploy makes it anew, or says what is in the way.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Neither the machine nor its provider answers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM runs, and Talos does not answer: it starts, hangs, or has lost its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open its console; if it hangs, restart it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its kubelet does not reach the Kubernetes API, or the network of the pods is not up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The kubelet&apos;s log says which; right after a start, wait a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its memory is nearly used up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The kubelet evicts pods, and no new ones are scheduled there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes has it as Ready, and its Talos API does not answer this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let this computer reach its port 50000; if it has just hung, open its console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its services and logs are not seen, and its config cannot be changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos runs, and Kubernetes has no node of this name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait if it has just started; else the kubelet&apos;s log says why, and a restart registers it anew.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pod is scheduled there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It was cordoned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon it when the work on it is done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing runs on it; see its host for what that means.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd lacks this member&apos;s vote.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pod starts on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot attach volumes on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does without it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not answer on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring that control plane back before another one is restarted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has no quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix etcd first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No API server runs, or the endpoint does not lead to one from here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log of kube-apiserver on a control plane says which.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pod is started or moved. Workloads, volumes and Flux are not seen.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds, and is lost with one more.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1% of %2 used</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host&apos;s storage for disks is nearly full.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete snapshots or VMs there, or enlarge the storage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On thin storage, every VM there stalls once it is full.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The system disk is full of images, logs or files of pods.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the disk: it is not mounted, or is another one than before.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the VM has its data disk; the kernel&apos;s log says whether it was mounted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The replicas on it do not count.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn&apos;s disk is full, or fully reserved for replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete snapshots or volumes, or enlarge the data disk of its group and deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No replica is placed there, and those that grow may fail.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Used by: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replicas lie on machines that are down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring those machines back; do not destroy them, they hold the data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every replica has failed, often on a full or broken disk.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Salvage a replica on Longhorn&apos;s page, or restore a backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its data cannot be read or written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too few machines have room for its replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a worker with a data disk, or ask for fewer replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A replica has failed, and Longhorn rebuilds it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart no machine until it is healthy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has no redundancy: the data is lost with the last replica.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At most %1 of %2 replicas hold its data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n replica(s), %1</source>
        <translation>
            <numerusform>%n replica, %1</numerusform>
            <numerusform>%n replicas, %1</numerusform>
        </translation>
    </message>
    <message>
        <source>The volume is nearly full.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ask for more storage in its claim, or delete data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its application cannot write once it is full.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1/s in, %2/s out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its pods do not become ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its events and its log say why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has pods on machines that are down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring those back; else Kubernetes starts the pods elsewhere after five minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring those back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No replica is ready: it does not answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The rollout is stuck; the old replicas still answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 replicas answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” may mean several workloads; name one of these: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no VM that is surely ours and as the castle places it; look at the plan, and deploy first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>events and usage cannot be kept in %1; make room there, or make the folder writable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no pod, and so no log; its events say why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not answer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a deployed machine; deploy it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets %1 are not here, without which no machine answers; restore the file from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no Deployment or StatefulSet, and has no replicas to set</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no Deployment, StatefulSet or DaemonSet, and has no rollout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Begin a rollout of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its pods are replaced as its strategy says, usually a few at a time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has one replica, and may not answer while that is replaced.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set its replicas from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It stops answering.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux sets it back to what Git says: suspend it for a while, or change the castle or Git for good.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordon %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pod is scheduled there until you uncordon it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Evict its pods, as their disruption budgets allow; those without a controller stay</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>While it is down: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no machine of this castle; it has: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The restart was stopped; restart the machine again, or deploy, to finish it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) left to evict</source>
        <translation>
            <numerusform>%n pod left to evict</numerusform>
            <numerusform>%n pods left to evict</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot be evicted yet: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 has ended a watch.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--tail takes a number, or -1 for all</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>list everything, not only what stands out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>follow new output, until Ctrl+C</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>of the container&apos;s run before this one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show what is unhealthy, since when and why; exit code 2 when something is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show what happened in the last week, of everything or of what has NAME in its name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show the log of a machine&apos;s kernel, of MACHINE/SERVICE, or of a workload or pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show what machines and pods use; with NAME, over the last day</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>drain and restart a machine, or roll out a workload anew</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keep new pods off a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cordon a machine and evict its pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>let pods onto a machine again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set the replicas of a Deployment or StatefulSet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>let something go wrong in the lab&apos;s clusters, full-disk for example; none ends it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No kubelet reports usage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log of %1:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log was interrupted; reconnecting: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log resumed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“castello health FILE --provider lab” shows what comes of it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no number of replicas; write 0 or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>--all lists %n more pod(s).</source>
        <translation>
            <numerusform>--all lists %n more pod.</numerusform>
            <numerusform>--all lists %n more pods.</numerusform>
        </translation>
    </message>
    <message>
        <source>Degraded volumes whose last good replica may be there: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It does not become ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What was asked for does not run, or only in part.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that the control planes are on, and that this computer reaches them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Whether it has its quorum is not known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The API does not list one kind of objects.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the controller or webhook that the message names.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Objects of that kind are missing here, or are as they were last seen.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It has been restarted several times, and answers in between.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The claims of the replicas that go are deleted, with their data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It stays so until its Helm release is upgraded; for good, change the release&apos;s values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is not drained: its pods have nowhere to go.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody scaled it to 0.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no log of “%2”; its services are: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is part of Flux, which may not be able to set it back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is a machine; for more or fewer of them, set the count of its group and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only a container has a previous run; a machine forgets its logs when it restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No container of %1 runs; its health says why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 declares no port; name the one that it listens on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>port %1 of this computer cannot be used; name another one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run sh, or COMMAND, in a workload or pod; its exit code is ours</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>forward a port of this computer to a workload or pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no port; write 8080, or 9000:8080 to choose the local one too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In %1; what you change here is gone with the pod.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>127.0.0.1:%1 forwards to port %2 of %3, for every user of this computer, until Ctrl+C.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;luster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not affected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>quorum held</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no quorum for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>answered throughout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>did not answer for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Addresses: all %n machine(s) came back with theirs, which are static. With new DHCP leases, etcd&apos;s members would have lost each other.</source>
        <translation>
            <numerusform>Addresses: %n machine came back with its own, which is static. With a new DHCP lease it would have been lost.</numerusform>
            <numerusform>Addresses: all %n machines came back with theirs, which are static. With new DHCP leases, etcd&apos;s members would have lost each other.</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn replicas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>how many are up</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, no quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, answers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, no answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 without power for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 crashed and off for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The system disk of %1 full for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End: everything was up %1 after the start, by the lab&apos;s clock.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End: not everything was up %1 after the start; see Health.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>No machine is created, changed or destroyed; %n other step(s)</source>
        <translation>
            <numerusform>No machine is created, changed or destroyed; %n other step</numerusform>
            <numerusform>No machine is created, changed or destroyed; %n other steps</numerusform>
        </translation>
    </message>
    <message>
        <source>Machines: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n to create</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n to create</numerusform>
            <numerusform>%n to create</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to change</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n to change</numerusform>
            <numerusform>%n to change</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n to destroy</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n to destroy</numerusform>
            <numerusform>%n to destroy</numerusform>
        </translation>
    </message>
    <message>
        <source>none is created or destroyed; those that exist are brought up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Services: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all stop with the machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux is installed or upgraded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux is connected to its repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux reconciles %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn is uninstalled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what is deleted in Git is pruned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux applies what changes in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n file(s) change in the workloads repository</source>
        <translation>
            <numerusform>%n file changes in the workloads repository</numerusform>
            <numerusform>%n files change in the workloads repository</numerusform>
        </translation>
    </message>
    <message>
        <source>the infrastructure repository gets the castle&apos;s files, secrets encrypted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Data: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the disks of %n machine(s) are deleted for good</source>
        <translation>
            <numerusform>the disks of %n machine are deleted for good</numerusform>
            <numerusform>the disks of %n machines are deleted for good</numerusform>
        </translation>
    </message>
    <message>
        <source>every Longhorn volume is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a chart that is removed may delete its claims</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no disk or volume is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system keychain cannot be used; log in to a desktop with a running keychain (gnome-keyring, KWallet), or keep the secrets in a passphrase file: in the window&apos;s Settings, or with --keys file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>degraded</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>suspended</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unknown</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the command&apos;s output could not be written, and is incomplete; is the disk full?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill begins with everything up; see Health for what is not.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Language</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Speed of the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Autosave</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mouse wheel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Log of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cut the &amp;power</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the lab: the selected host, or the first one, loses its power for a while</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cras&amp;h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the lab: the selected machine, or the first one, goes off and is started later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F&amp;ill the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the lab: the system disk of the selected machine, or the first one, is full for a while</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Renu&amp;mber by DHCP</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the lab: every host reboots, which gives machines without a static address a new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no host name: internal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Small cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>as few as %1 of %2; degraded for %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Addresses: these machines depend on DHCP, or did not come back with their address: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every host rebooted, with new DHCP leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health: reported the failure after %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health: reported nothing new.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd with two members loses its quorum when one reboots; deploy a third control plane with the old versions first, then upgrade Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was adopted, and its machine config is not Castello&apos;s to change. Upgrade with “talosctl upgrade-k8s --to %3”, one minor version at a time, or write %2 as versions.kubernetes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch of %1 names an image of Kubernetes, which would not follow to %3; take it out of the patch, or write %2 as versions.kubernetes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would be made with Talos %2, which does not run the cluster&apos;s Kubernetes %3; deploy the new machine and the upgrade one after the other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no upgrade leads from Talos %1 with Kubernetes %2 to the castle&apos;s versions; write versions that go together</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: Kubernetes 1.%2 no longer serves %3 as %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; delete it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; write %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; the object stays, and whatever writes it needs %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads use APIs that the castle&apos;s Kubernetes has removed; change them, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade goes one machine at a time, after a snapshot of etcd: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with one control plane the Kubernetes API is away while that is upgraded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may have Talos %2 installed, and starts that at its next reboot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which cannot read configs of contract %3; deploy the new versions.talos with the old versions.contract first, then raise that</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>pods to be evicted (%1 left)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be ready in version %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the rollout of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine to pull %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has what it needs for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is ready in version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n object(s) applied</source>
        <translation>
            <numerusform>%n object applied</numerusform>
            <numerusform>%n objects applied</numerusform>
        </translation>
    </message>
    <message>
        <source>the machine to come back from its reboot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 to be installed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the installer of Talos %1 failed on %2, which goes on with %3. Fix what it says and deploy again; the machine is rebooted first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which the plan did not know; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to rebuild the replicas of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster to answer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped. Steps done: %1; remaining: %2. Run the same command again to resume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not finished. Steps done: %1; remaining: %2. Fix the cause and run the same command again to resume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  available: %1 %2 (versions.%3 is %4)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine answers and their configs have changed, so nobody knows which Kubernetes %1 must begin with; start the VMs, or deploy without the new machine first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kube-apiserver on %1 to stay ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd lost on every control plane, and recovered from a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backup target</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods elsewhere cannot have its volumes until it is back, or marked out of service.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backed up %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>See that it runs and lets the machines in; after a change of its keys, deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No volume is backed up, and a destroy is refused.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the last one is of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none yet</source>
        <comment>snapshot</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An etcd snapshot is due every %1, and none was taken.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A recovery would lose everything since the last one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The client certificate in this file was not renewed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Once it has expired, the cluster refuses whoever uses the file; Castello does not need it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, is backed up first; no backup so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, is backed up first; last backup %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, is restored from its newest backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, is restored from its backup of %2, or a newer one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, backed up %2; what was written since is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, has no backup and is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) to back up first</source>
        <translation>
            <numerusform>%n volume to back up first</numerusform>
            <numerusform>%n volumes to back up first</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) to restore</source>
        <translation>
            <numerusform>%n volume to restore</numerusform>
            <numerusform>%n volumes to restore</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) left at an earlier backup</source>
        <translation>
            <numerusform>%n volume left at an earlier backup</numerusform>
            <numerusform>%n volumes left at an earlier backup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) lost</source>
        <translation>
            <numerusform>%n volume lost</numerusform>
            <numerusform>%n volumes lost</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) without a backup: a destroy loses the data. Add components.backups</source>
        <translation>
            <numerusform>%n volume without a backup: a destroy loses the data. Add components.backups</numerusform>
            <numerusform>%n volumes without a backup: a destroy loses the data. Add components.backups</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 lists backups, which are not restored without components.backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster does not answer, so that no last backup can be made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backups are made by Longhorn, which Flux installs; add both, or take the backups out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is no backup target; write nfs://SERVER:/FOLDER, or s3://BUCKET@REGION/FOLDER/ with its last slash</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This target is an example, which is fine in the lab; write your own before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only an S3 target has an endpoint; write it like https://s3.lan:3900, or take it out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This must name an entry of the key store that begins with “backups”; “castello secret set backups” keeps KEY-ID:SECRET there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is no schedule; write minute, hour, day, month and weekday as numbers, like “0 3 * * *”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: %2. Correct it, or take the file from Git; without it volumes begin empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is missing or wrong</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 or its volume is listed twice</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may still write to its volumes: %2. Drain it, or stop its VM first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos answers there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes has heard from %1 within the last minute; wait, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 says that its VM runs, or is locked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its host %1 says that the VM is stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The HA manager has fenced its host %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing proves that it is off: a host that is only cut off does not answer either. If it still runs, two machines write to the same volumes and destroy them. Go on only if you have seen that %1 has no power.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mark %1 out of service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordon %1, and taint it node.kubernetes.io/out-of-service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its pods end at once and start elsewhere, with their volumes. When it is back, deploy or uncordon it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take %1 back to %2</source>
        <comment>claim, time</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore %1 into a new volume, while its pods run on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make the claim anew for that volume, and restart its pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The application no longer sees what was written since. That stays in the volume %1, until you delete it or destroy the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing proves that %1 is off, and nothing was done. If you have seen that it has no power, say so with --host-is-off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade has waited in vain for %1, and leaves it alone. Open its console: if it starts again and again, choose the older Talos in its boot menu, and keep that with “talosctl rollback”; if the menu has none, destroy its VM, which a deploy with the old versions makes anew. Then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot pull %2, and stays on its release. See that this release exists, that the machine reaches its registry and that its disk has room; then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster does not answer; a deploy starts its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these pods have no controller that could be held back, and ran on; their backups are as after a power cut: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) backed up, and listed in %1</source>
        <translation>
            <numerusform>%n volume backed up, and listed in %1</numerusform>
            <numerusform>%n volumes backed up, and listed in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>machines may still be cordoned, and applications stopped; a deploy lets them run again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no last backup, so nothing was destroyed; “--without-data” destroys without one. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) reserved</source>
        <translation>
            <numerusform>%n volume reserved</numerusform>
            <numerusform>%n volumes reserved</numerusform>
        </translation>
    </message>
    <message>
        <source>is available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is there already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its claim was deleted meanwhile; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is as it was on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) listed</source>
        <translation>
            <numerusform>%n volume listed</numerusform>
            <numerusform>%n volumes listed</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 cannot be read, or is no YAML in line %2; correct it, or delete it and export it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 is available (versions.%3 is %4).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing newer is known.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 is out, and needs a newer Castello.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab&apos;s Image Factory makes its versions up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lists the volumes that there are now.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate in %1 was renewed for a year.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backups need KEY-ID:SECRET of their bucket, and %1 has no “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” holds no keys of a bucket; keep KEY-ID:SECRET there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn does not run with a backup target; deploy the castle first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target %1; see that it runs, that it lets the machines in, and that the castle is deployed with it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to read its backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PersistentVolume %1 is another volume than that of %2; give the entry another persistentVolume in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be bound to the restored volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not bound to the restored volume: a pod that has it does not end. See to that, and restore again</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) with volumes to end</source>
        <translation>
            <numerusform>%n pod with volumes to end</numerusform>
            <numerusform>%n pods with volumes to end</numerusform>
        </translation>
    </message>
    <message>
        <source>the snapshot of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its backup failed; see that the target runs and has room</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its backup has stood at %1% for half an hour; see what holds the target up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup of %1: %2%</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is faulted, and cannot be read; bring its machines back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is new; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has started meanwhile, and may have written; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the target has only backups of it that are older than %1. Is it the target that the castle had? To take the newest that is there, delete “time” from its entry in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the target has no backup of it, %1 or newer. Is it the target that the castle had? To do without the data, destroy the castle, take its entry out of %2, and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to find the backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the restore failed; the backup is unharmed. See that the target runs and that the machines have room, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of %1: %2%</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no claim has a volume; deploy the application first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no claim with a volume; there are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a restore of %1 is not finished; a deploy goes on with it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 names its volume itself; restore the backup on Longhorn&apos;s page, and write the new volumeName</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster has no namespace kube-system yet; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read; check its permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lists the volumes of another castle; give each castle a folder of its own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copies of the volumes on a NAS or in a bucket: the castle rises with its data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>make no last backup of the volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>you have seen that its host, which does not answer, has no power</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>where to write: a folder or a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>have a dead machine let go of its pods and volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>list the backups of each volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>take one volume back to a backup, named by its name or day; else to the newest</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>do what is due, for cron: an etcd snapshot by schedule, the list of volumes, renewing exported configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ask the Image Factory for new releases of Talos, and show what the castle can be upgraded to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No claim has a volume of Longhorn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is there already; name another file, or delete it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved to %1, for you alone to read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing is due.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything on these machines but the volumes will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  volume %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restore</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>back up</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>volume %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lose &amp;etcd and recover</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the lab: every control plane loses its etcd, which is then recovered from a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume %1 was made without its data, perhaps from Git. Take it out of Git, delete it, and deploy again. Meanwhile its label %2 keeps the schedule from pushing out the good backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, is backed up first; it has no claim, and is not restored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no volume is listed in %1, so every claim begins empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target; unless that changes, the last backup fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is an address of the castle itself, whose backups would be destroyed with it; name a server outside</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <comment>what a step waits for</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are no AWS keys; enter them as ACCESS_KEY_ID:SECRET_ACCESS_KEY.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS did not say what %1 has made; that has to be looked up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS&apos;s answer to %1 has no last page; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS&apos;s answer to %1 is incomplete; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A machine was to be launched without a valid client token; report this as a bug.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine config takes %1 bytes as user data, and AWS allows %2; leave large patches or inline manifests out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gave no AWS keys; run it in a terminal to see why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 printed no AWS keys; a credential_process prints JSON with Version 1, AccessKeyId and SecretAccessKey.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, which is to give the AWS keys, was not found; install it, or name it by its whole path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 gave no AWS keys in time; run it in a terminal to see what it waits for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY hold no pair of AWS keys; set both, or neither.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read; check whose it is.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys of the AWS profile “%1” are incomplete or no keys; enter them again with: aws configure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The credential_process of the AWS profile “%1” is empty or leaves a quote open; correct it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no AWS profile “%1”; make it with “aws configure”, or name an entry of the key store as the provider&apos;s credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS gets too many requests from this account in %1; try again in a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has a fault of its own in %1; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS failed during %1; whether it was done has to be looked up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A quota of this AWS account in %1 is used up; ask for more under Service Quotas in the AWS console, or remove what is not needed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS does not know what %1 names: it is gone, or too new; plan again in a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 because something still uses it; remove that first, or try again in a few minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 because the name, address or rule is taken; plan again to see what is there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 in the state that the machine is in; try again when it has started or stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS was asked for this machine before, with other settings; plan again to see what is there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS does not permit %1 here; if the object is protected against deletion, switch that off first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS does not accept these keys; check them, and that the region %1 is enabled for the account.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS keys have expired, or this computer&apos;s clock is wrong; log in again, and check the clock.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This AWS account is not enabled for %1 in %2; see to that in the AWS console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused a value of %1; correct it in the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1; look up its code in AWS&apos;s API reference.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no region of amazonaws.com; name one such as eu-central-1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The answer of %1 is not one of AWS; check whether a proxy stands between.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The answer of %1 cannot be read; whether it was done has to be looked up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not answer; check the network, and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu&apos;s Talos provider 0.11 makes configs up to contract v1.13, and this castle has %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello writes no OpenTofu project for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the OpenTofu project is renewed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu made %1, which the castle does not have: this plan destroys that. To keep it, give the castle the same count</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu made %1; its next plan shows what this one changes there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys go on without the project.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This quote is never closed; end the text with another</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2 there and %3 in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>somebody changed %1 for OpenTofu: %2. Make them agree, or each tool undoes what the other did</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the OpenTofu project was not renewed in Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>somebody changed these files of the OpenTofu project, so they stay as they are: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--for takes “tofu”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a token for OpenTofu, whose provider needs more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>do not ask what lives: for a castle that has no machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>write the castle as an OpenTofu project, which takes over what lives</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run OpenTofu, or another program, with the lab in the place of the network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The OpenTofu project of %1 lies in %2; begin with its README.md.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Its first apply takes over %n machine(s).</source>
        <translation>
            <numerusform>Its first apply takes over %n machine.</numerusform>
            <numerusform>Its first apply takes over %n machines.</numerusform>
        </translation>
    </message>
    <message>
        <source>It is for the lab: after “tofu init”, run “castello lab exec -- tofu plan” there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be started; is it installed?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Availability zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>instance ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle lives in the zones %1, and its VPC cannot get others; write those again, or destroy it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer is gone, by whose name the machines know their cluster; destroy it with --without-data and deploy it anew, from its last backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>at AWS the castle costs %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2 vCPUs, %3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>encrypted gp3 volumes, the system disk of %1 at least; they go with their instance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos&apos;s official AMI; each new machine installs Longhorn&apos;s extensions and reboots once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos&apos;s official AMI</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every image must be built for arm64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VPC %1 in one zone, where each machine has its address, and a public one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VPC %1 with a subnet in each zone; AWS gives the addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VPC&apos;s own name and time servers; IPv4 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left out: a machine has one card there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the name of a network load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes are open to the internet, behind certificates; name your networks to narrow that</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no region; write one like eu-central-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VPC cannot be %1; take an IPv4 network from /16 to /%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At AWS a castle has IPv4 only; switch dualStack off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS keeps %1 for itself; begin at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot reach a VPC that has IPv4 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello chooses instance types up to 8 cores and 32GiB; name one for %1, like m7i.4xlarge</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no instance type; write one like t3.large</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At AWS machines find each other by Talos&apos;s discovery service; switch offline off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>about $%1 an hour, $%2 a month, without traffic: prices on demand in us-east-1 of July 2026; Europe is about 15% dearer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. On top comes %2, whose price Castello does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>data cannot move: the NFS target is at home, so there are no backups there. Take an S3 bucket</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>data cannot move without backups in an S3 bucket</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same Talos, Kubernetes, pod network, machine names, labels and taints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, so that both can live at a time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>secrets of its own, in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same manifests, and your own of apps/%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, and folders named %2 in the same repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>are sent as they are: see that they name no disk, card or address of the house</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>servers of your own must be reached from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>must be reached from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Carries over as it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Becomes something else</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Needs you</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cannot be deployed there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no group names a host of “%1”; write those into the groups&apos; hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cluster lives wholly at “%1” or not at all</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave the groups at home; “--provider %1” deploys a replica there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no machines, so there is nothing to move; a deploy makes %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volumes of %1 cannot move: that takes components.backups with an S3 bucket. Add it and deploy, or move with --without-data and lose them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system extensions to be installed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system extensions could not be installed on %1; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 still lacks %2 after installing %3; look at its console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is gone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer is gone again; deploy once more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is %1, at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance %1 is gone; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes cost money until somebody deletes them, in the EC2 console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume %1 of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a load balancer or target group that is not the castle&apos;s has the name %1, and is left alone; delete it, or rename the castle&apos;s provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VPC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the target group %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the listener on port %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>port %1 of the load balancer to lead there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer has taken %1, so AWS gives the machine another private address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has terminated the new instance %1; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance to be terminated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance to stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance to be a %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sidero Labs has published no AMI %1; take another release of Talos, or another region</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle needs %1 vCPUs, and the account may run %2 in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ask for more: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer&apos;s clock is %1 seconds off AWS&apos;s, and certificates are made by it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set the clock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no instances of type %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name other zones for the provider, or another instanceType for the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the rules of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>old rules of %1 to go</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s VPC has other addresses than its network, and cannot change them; write the old ones again, or destroy it first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 stays, because %2 is in it, which is not the castle&apos;s; the VPC itself costs nothing. Move or delete that, and destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>AWS to release %n network interface(s)</source>
        <translation>
            <numerusform>AWS to release %n network interface</numerusform>
            <numerusform>AWS to release %n network interfaces</numerusform>
        </translation>
    </message>
    <message>
        <source>the subnet in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the internet gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the internet gateway to be attached</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the route to the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the security group “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to be detached</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A region where the same castle can be deployed, beside the one at home or in its place.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name a provider of the castle with --to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>lab: simulated machines; a cloud of the castle: its replica there; lab/CLOUD: that, simulated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a provider of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>show what becomes of the castle in a cloud, and what it costs; nothing is contacted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>take the castle to a cloud or back, with the data of its volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print the IAM policy that Castello needs at AWS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>So it is until “castello lab reset”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has no cloud “%1”; add to its providers: %1: {type: aws, region: eu-central-1}</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 of 3: back up %1, and switch its machines off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>2 of 3: deploy %1, and restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>3 of 3: destroy %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: the castle lives as %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the applications&apos; names at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the applications&apos; names home again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle cannot live at “%1” as it is; “castello port FILE --to %1” says why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cost: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At AWS a castle needs Talos v1.13 and contract v1.10; take these or later ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has smaller or fewer disks than the castle says, and Castello changes none at AWS. Write the old values again; add a group with the new ones, then take the old one out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an %2 instance, and cannot become a %3. Write the old architecture again; add a group with that instanceType, then take the old one out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes will be open to the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the APIs of Talos and Kubernetes will be open to %1 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has too little memory for Talos; take a larger instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS sees your public address, so private networks alone would lock you out; add that address, like 203.0.113.7/32</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no such machine free in this zone; try again later, or choose another instance type.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a move goes between a cloud and the castle&apos;s other providers; --provider says where it lives now, and is “lab” for a rehearsal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 of 3: switch the machines of %1 off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>2 of 3: deploy %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 had other volumes for %2. They are taken off its list and not restored; their backups stay in the bucket.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume of %1 lives in another cluster of this castle, as %2 says, and two clusters would mix its backups. If that cluster is destroyed, delete that file. If it lives, delete %3: then a deploy begins empty, and a move brings the data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no machines. %2 is deployed, and what else is left of %1 is destroyed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is switched off and has its data. To give up the move: %2, delete %3 if it is there, then %4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS cloud</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Public address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left out: Services of type LoadBalancer, except the ingress, stay pending</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos&apos;s workloadIsolation is off on these machines, because Longhorn needs the host&apos;s iscsid</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to receive the snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not accept the snapshot; run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the deploy has waited in vain for %1; look at the machine&apos;s console, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>take the line away, so that it is copied where it must be, or move the template&apos;s disk to a storage that has linked clones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>discovery is off, so only the machines that the talosconfig names are known; add the others with “talosctl config node”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>how many of the latest to show first; -1 is all, 100 if not said</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is still pending although it ran, so the move stops here; run it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle spans %1, and a command works on all of it; leave --provider out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello knows no region %1; check its name, as a rehearsal accepts any</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello knows no region %1; did you mean %2? A rehearsal accepts any</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too many, wrong or repeated zones; write up to %1 by their letters: [a, b, c] in zones, [%2/a] in a group&apos;s hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These hosts answer at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no %1 free in this zone, so %2 runs as a %3 again. Deploy later, or with another instance type; a machine that was drained takes no pods until then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle lives at this cloud as %1, after the key that its provider had; call providers.%2 “%3” again, or destroy it under that key first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster could not be asked for its volumes now; the deploy asks it, and restores only those that it lacks, never over one that it has</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same replicas; without a move, the volumes there begin empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no Service %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Service %1 lacks the port that the Ingress names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Service %1 has no ready endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s Service has no external address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting up to ten minutes for these hosts: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 and %2 both have machines, each with its own data; destroy the one that you do not need, and move again. For %1 that is %3, for %2 %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not have the data of %2, so what is left of %3 stays. Destroy %1 (%4) and move again; or, if that data is not needed, destroy %3 (%5)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>what is left of %1 stays, because these hosts fail at %2: %3. Mend that and move again. If they need not answer, destroy %1 yourself (%4), then move again to finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik answers at %1, and these hosts have ready pods: %2. They got no request, as this computer does not trust their certificates.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no %1 free in this zone, and %2 did not start as a %3 again either: it is off. Deploy later, or with another instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is no cloud of the castle; write one of: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is backed up and switched off, and its applications are away until %2 has restored the data. The old cluster is destroyed once they are healthy and their ingress is reached there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is switched off without a last backup, and destroyed once the applications are healthy at %2, which gets none of its volumes. Only their earlier backups stay.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The move is not finished; run the same command again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 leads out of %2, directly or through a symbolic link, so Castello does not use it. Keep the file in that folder. If you did not write this castle, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn also rebuilds the replicas of detached volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new backups are labelled with the castle&apos;s id, so that a restore does not take those of another castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the cluster is lost, so is everything written since %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the cluster is lost, so is all data of this volume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No recurring backup job includes this volume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the volume to the job group “default”. To exclude it on purpose, give it the label %1=enabled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At least two scheduled backups have failed or did not run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The PVC has a backup, but no entry in the list of volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the cluster is lost, the next deploy starts this PVC empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The HA manager could not start the VM and no longer tries.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is paused, by a user or after an error of its storage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that its storage has free space, then resume the VM at its provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not serve the Kubernetes API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it cannot be told which data disk of %1 is which after this change; change or add one at a time, each with a size of its own, and deploy in between. Detach a disk that was added by hand first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its VM exists without a machine config; it is stopped and changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No changes to the cluster; a deploy would only update the list of volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of %1 is only on %2; it is copied to another machine first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 loses its last replica with %2. It cannot be copied, because that machine does not answer, no other machine has a Longhorn disk, or the volume is strict-local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn could not be asked which volumes have replicas on these machines. The deploy asks again, and stops before it would destroy a volume&apos;s last replica</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was strict-local. It is restored with the data locality best-effort, because Longhorn cannot restore it onto a given machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the listed backups were written to %1, but the castle names %2. The restore fails unless they were copied there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 uses the backing image %2, which Castello does not back up. The volume can be restored only after that image exists in the new cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the last backup is refused: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 with VLAN %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the network %1 is on %2, the castle says %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks are on %1, the castle says %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the pool is %1, the castle says %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>existing VMs keep the old value (%1): %2. Change them in Proxmox; only new VMs get the castle&apos;s value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the unused disk %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all snapshots of the VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid name of a Git branch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a name without spaces and without “..”, such as main.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store the token under another name. If you did not write this castle, do not trust it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name of a provider or network cannot contain slashes or control characters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a name such as home or lan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn sends backups to %1, but the castle names %2. Deploy the castle first, or set components.backups.target back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this deploy would destroy the last replica of %1, so nothing was done. Keep the machines that hold the data, or add --allow-data-loss to accept the loss</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the state of etcd on %1 is not known, so etcd may still have quorum; nothing was done. Check that this computer reaches port 50000 there. If a machine is lost for good, destroy its VM and run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane has etcd data. The newest snapshot, %1, is older than every machine and may belong to a destroyed cluster. To use it anyway, name it with --from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 no longer reports the state of etcd, so nothing was wiped; run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too few control planes are running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This backup may come from another cluster that uses the same backup target.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new volume has the data locality best-effort instead of strict-local.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) has the option Protection, so it cannot be destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>if it is meant to go, turn Protection off in the VM&apos;s options on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 exists, but the token cannot see it. It may be %2, with its address and its data. If so, %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to run with the current config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Timed out waiting for %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control plane on %1 is not stable, so no other control plane is changed. If a patch caused this, correct or remove it and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is stable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to report whether it belongs to an earlier cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux did not apply the Kustomization %1, because nothing in %2 of the workloads repository lists it. Check that a kustomization.yaml there includes the castle&apos;s files and that they still define it, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn uses the new disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to use the disks of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn no longer lists it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stays listed, because a volume has no other available replica</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn to remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no volume is waiting for a rebuild</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn finds no disk for more replicas of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>each volume has a replica on another machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot be asked while the Kubernetes API is down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>has no Longhorn disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn does not release %1, because these volumes have no other healthy replica, or one on a missing machine: %2. Attach them so that they are rebuilt, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster does not answer, so the list stays as it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no volume has a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a PVC with a Longhorn volume. Name one of these: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no backup target. Set components.backups.target and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is saved, but not in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stores an uploaded file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a lock of Proxmox, held by a task that %1</source>
        <comment>%1: shuts VM 420 down</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file %1 is read-only; make it writable and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another program is changing %1; wait until it has finished and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no previous run on %2. Omit --previous to read the current log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>continue although the volumes that the plan names lose their last replica</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>back up all volumes now, or the PVC NAMESPACE/NAME, and wait for the result</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>(may be of another cluster)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backed up %1 as %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its backups go to a folder of their own, %1. On NFS or SMB, create that folder before you deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workers still cache objects that are newer than the snapshot. After the deploy, restart them one at a time:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the role of %1 cannot change while it is deployed. Write the old role again, and add a new group with the other role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMID is outside the range %1-%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Secret %1 keeps its present values: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Secret %1 gets new values from the castle and the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename machine %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository does not list these Kustomizations of the castle, so the deploy cannot apply them and fails at its end: %1. If Longhorn or Cilium is installed, it keeps running without updates. Add them to the cluster&apos;s folder again, or remove the components from the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Region %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volumes of %1 need Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add components.longhorn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid name of a PVC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A volume cannot be mounted at “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give each volume its own absolute path, such as /data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The replicas of %1 cannot share the ReadWriteOnce volume “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run one replica, or set accessMode to ReadWriteMany. Kubernetes cannot change the mode of an existing PVC.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid name of an environment variable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use letters, digits and underscores, and do not begin with a digit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is set in both env and secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove one of the two.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 looks like a secret, and env is stored in Git in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the variable to secrets, which names a key store entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 must name a key store entry that begins with “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a name such as %1, and store the value with “castello secret set %1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no age key to decrypt the secrets of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run “castello identity cluster FILE”, and write the recipient that it prints as secrets.cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not an amount of CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write millicores, such as 250m.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The memory limit is below the request of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise the limit, or lower the request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a URL path</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a path without spaces, such as /healthz.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until there is an image, an empty web server runs, which fails the health check of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Key store entries such as “%1” are reserved for backups, alerts and applications</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This e-mail address is an example, which is fine in the lab. Let’s Encrypt refuses it; write your own before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 keeps its value in Git, because the key store has no “%3”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the application %1 needs a secret, and %2 has no “%3”; %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as %2 of %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is reserved for backups, alerts or applications and was not sent to %2; name another entry. If you did not write this castle, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resize %1</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move %1</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln item(s)</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Move %Ln item</numerusform>
            <numerusform>Move %Ln items</numerusform>
        </translation>
    </message>
    <message>
        <source>One machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The smallest cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hugo blog</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik, HTTPS and Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Home lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Three hosts, with backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Home and AWS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One castle, two targets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Note</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A text on the diagram. It changes nothing in the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Frame</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A labelled outline around a part of the diagram. It changes nothing in the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage</source>
        <comment>lines of the diagram</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Networks</source>
        <comment>lines of the diagram</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 vCPU, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>subnet %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>survives %n zone(s)</source>
        <translation>
            <numerusform>survives %n zone</numerusform>
            <numerusform>survives %n zones</numerusform>
        </translation>
    </message>
    <message>
        <source>survives no zone</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>survives %n host(s)</source>
        <translation>
            <numerusform>survives %n host</numerusform>
            <numerusform>survives %n hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>survives no host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>belongs on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API open to the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API limited to your networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>daily, keep %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keep %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>arrow to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n host name(s)</source>
        <translation>
            <numerusform>%n host name</numerusform>
            <numerusform>%n host names</numerusform>
        </translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ingress controller</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU and memory usage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>TLS certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every minute</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose “%1” as the target to see the cloud deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Follows %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Container</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s)</source>
        <translation>
            <numerusform>%n pod</numerusform>
            <numerusform>%n pods</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) of metrics</source>
        <translation>
            <numerusform>%n day of metrics</numerusform>
            <numerusform>%n days of metrics</numerusform>
        </translation>
    </message>
    <message>
        <source>Helm chart %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” has no known format; use a name that ends in .svg, .png or .pdf</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the diagram cannot be written to %1; check that its folder exists and is writable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%L1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove from the drawing</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit text</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--theme takes “light” or “dark”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the colours of the diagram: light (the default) or dark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>leave out addresses and the names of hosts and repositories, for publishing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>draw the castle into the SVG, PNG or PDF file that --out names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>name the file to write with --out, for example --out cluster.svg</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote the diagram of %1 to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>shown when the run has ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removing the line removes this setting.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Note or frame</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is part of the diagram only. Press F2 on the canvas to edit its text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dia&amp;gram</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Li&amp;nes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>print each call to a server, and each wait, to standard error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello still reads this file, but other YAML tools refuse it. Correct the text before you edit the castle on the canvas or with “castello set”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other YAML tools refuse “%1”: line %2: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the backup target has free space, then start a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy, or update the list without a deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix what the message names, then reconcile</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause, set the VM&apos;s HA state to disabled, and deploy. The events show why the start failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Limit the pods that use the most memory, or give the group more. This command lists them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the control planes back. Recover etcd only if they are lost for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise systemDisk of its group and deploy, or find the pods that fill the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the maintenance tasks, which report what fails. cron can run them while no window is open</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale it up again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine, workload or pod is called “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no majority of etcd&apos;s members answers, and %1 has the cluster&apos;s data, so no new cluster is bootstrapped. If the other control planes still exist, start them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If they are lost for good, recover etcd from that data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has the castle&apos;s ownership tag, but its description lacks the ownership line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has the SMBIOS UUID of one of the castle&apos;s machines, but no ownership tag or line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its ownership tag was removed. To keep the VM for yourself, also remove the ownership line from its description</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it is a machine of this castle, adopt it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of %1 is only on %2, for which no VM was found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If that VM is lost, delete the PVC or restore it from a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 came back with Talos %3 after %2 was installed, so the upgrade stops. Write Talos %3 and Kubernetes %4 as the castle&apos;s versions and deploy, which ends this upgrade; raise them again to try once more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s log shows why it rolled back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the same bucket: the command “move” brings the data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the command “move” brings the data, if %1 is reached from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has a new volume, and its backup was not restored. To keep the new volume, remove the PVC from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To get the old data back, restore the backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A comma or the closing “%1” of this bracket is missing before line %2, column %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane could give a snapshot of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If more than half of them are lost for good, recover etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every control plane is lost, and there is a snapshot of this cluster&apos;s etcd of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For a new, empty cluster, destroy the castle and deploy it again. To restore the snapshot, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every control plane is lost, but %1 still belongs to the old cluster and may hold its data. This computer has no etcd snapshot of that cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a snapshot, copy the data that you need from the workers&apos; disks, then destroy the castle and deploy it again. If you have one, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a recovery of etcd was begun and is not finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finish it before you deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux&apos;s Git source is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux met an encrypted file, and its Kustomization has no spec.decryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give your own Kustomizations the provider sops and the Secret sops-age. For those of the castle, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs %2, which is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has joined and needs a pod network, which “cni: none” leaves to you</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install yours, then deploy again. To get access, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete that VM first; to find it, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another VM bears the identity of %1 as well</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 was marked as %2, but is not recognised as that machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see why, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API of %1 does not answer, so no backup was made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a Kubernetes node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has its majority, so nothing is to be recovered and nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To remove dead members and create the missing machines, deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane is there that etcd could be recovered on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the machines with a deploy, then recover again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see the backups that the next deploy restores, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no such backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the name or the day (YYYY-MM-DD) of a backup. To list them, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer must reach it; or name your own as sources.imageFactory, or upload the image from a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the age identity of %1, which the cluster needs to read encrypted workloads, is not in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take that file from Git, or create a new identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets in %1 may belong to another castle, so they are not encrypted for the operators of this one. If you did not write this castle, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If they are this castle&apos;s, change the recipients with sops, or run this while the cluster is up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade timed out waiting for %1, and changes nothing more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause and deploy again. To find it, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade goes on only in a healthy cluster, and timed out waiting for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is drained, and Longhorn can neither back up nor restore while it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data is stored in another cluster, according to %1, and this deploy creates a second cluster. Choose the target with --provider, or transfer the data with the move command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these pods do not end: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If their machine has failed, mark it out of service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn did not rebuild the replicas of %1 on other machines in time, so %2 was not stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make sure that the other machines are uncordoned and have free space, and deploy again. To check them, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn takes no snapshot of it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To list the backups that you can restore, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup target has backups of PVCs that are not in %1, and that start empty: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the running lab is from an earlier version; stop it with “castello lab stop”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lab&apos;s stand-in for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To create the missing control planes and wait for the cluster, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing called “%1” was measured</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To list what is, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To give up the move and start them again, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The applications of %1 may be down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To get the configuration for kubectl, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: all machines are ready (%1).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the plan %1 cannot be read (%2); the plan command writes it with --out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see what a deploy does to it, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is %2 now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Download exactly that image, then add it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recovery: as the command “recover” does it, %1 after the loss. A real one loses what happened since the last snapshot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the Kustomization apps in %1 the patches that the generate command writes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository is empty; deploy first, or name the folder that the generate command writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may still have the data of etcd and is only switched off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it can never start again, destroy its VM and recover again. Otherwise start it, so that etcd finds its majority</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access token for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S3 keys for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API token of the DNS provider, with permission to edit records</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Webhook URL for Flux alerts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Login for the registry %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Variable %1 of the application %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Helm values must be one YAML document. Remove the line “---”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard the new %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore the removed %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard the edits of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) without a backup</source>
        <translation>
            <numerusform>%n volume without a backup</numerusform>
            <numerusform>%n volumes without a backup</numerusform>
        </translation>
    </message>
    <message>
        <source>backup %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) shut down for good</source>
        <translation>
            <numerusform>%n node shuts down for good</numerusform>
            <numerusform>%n nodes shut down for good</numerusform>
        </translation>
    </message>
    <message>
        <source>All applications stop.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <comment>reboots</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes components restart, but no node does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No running node is restarted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) are recreated</source>
        <translation>
            <numerusform>%n node is recreated</numerusform>
            <numerusform>%n nodes are recreated</numerusform>
        </translation>
    </message>
    <message>
        <source>One node is down at a time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Some nodes reboot more than once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applications with one pod may be briefly down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) reboot</source>
        <translation>
            <numerusform>%n node reboots</numerusform>
            <numerusform>%n nodes reboot</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>The disks of %n machine(s) are deleted</source>
        <translation>
            <numerusform>The disks of %n machine are deleted</numerusform>
            <numerusform>The disks of %n machines are deleted</numerusform>
        </translation>
    </message>
    <message>
        <source>Every Longhorn volume is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn is uninstalled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) lose data</source>
        <translation>
            <numerusform>%n volume loses data</numerusform>
            <numerusform>%n volumes lose data</numerusform>
        </translation>
    </message>
    <message>
        <source>Data that is not in a backup is lost: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unknown</source>
        <comment>impact</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn did not report which volumes they hold.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A Helm chart may delete its PVCs when it is removed: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None</source>
        <comment>data loss</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No disk or volume is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) are backed up first.</source>
        <translation>
            <numerusform>%n volume is backed up first.</numerusform>
            <numerusform>%n volumes are backed up first.</numerusform>
        </translation>
    </message>
    <message>
        <source>Data that is stored only on these disks is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ports 80 and 443 of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing stays reachable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not change your DNS records or port forwarding.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On your network: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This computer has no record of the last deploy to compare with.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot tell what these Helm charts expose: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To restrict them, set “access” of the provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes and Talos APIs are open to the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n new endpoint(s)</source>
        <translation>
            <numerusform>%n new endpoint</numerusform>
            <numerusform>%n new endpoints</numerusform>
        </translation>
    </message>
    <message>
        <source>No new host names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API accepts only the addresses in “access”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API is at %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine is added.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new machines use %1 vCPU and %2 of memory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No cloud cost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machines&apos; CPU, memory and disk space become free.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s cloud charges end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backups in a bucket stay, and are still charged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The whole cluster costs %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>About $%1 a month</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reboots</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Data loss</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Exposure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The applications are down until the target runs them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server of %1 sent an invalid SSH key. Check the URL.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server of %1 already has a trusted key. To replace it, edit %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: this computer does not know the server&apos;s SSH key yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: read and write access.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up the age key and the Git repositories first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key has not been created yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds no private key. Delete the file, and create the key again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The repository accepts the key %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the public key to %1 as a deploy key with write access.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the public key to %1 as a read-only deploy key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test failed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Infrastructure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key store already has an age key. It was not replaced, because your castles&apos; secrets need it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds no age key. Choose a file that Castello or age-keygen wrote.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The age key was not saved in %1, because that folder holds the secrets that it decrypts. Choose another drive or folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key store has no age key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 holds another age key and was not replaced. Choose another name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The age key could not be read back from %1. Choose another drive.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key store has no credentials for %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 accepts the credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 accepts the credentials, and the preflight checks pass.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing answers at the addresses that the next deploy takes. Keep them out of your DHCP range.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stored in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle&apos;s secrets are not encrypted for your key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Verified on %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a backup, losing this computer means losing the cluster&apos;s secrets.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: saved, not tested.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: the saved value has the wrong format.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to the server first, so that the scan can leave out the cluster&apos;s own machines.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other Helm chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A static site. Flux runs the newest image that its repository builds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An operator for PostgreSQL databases.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A web dashboard for Kubernetes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restarts annotated workloads when their ConfigMaps or Secrets change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>GitOps and apps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Helm charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drawing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit Helm values…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit Talos patches…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Helm values of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos patches of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This YAML is stored in the castle file as %1, so it must not contain secrets. Changed parts are stored without comments; to keep comments, edit the castle file in Code.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tab indents. Escape, then Tab leaves the text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No Longhorn volumes were found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Last backup %1, for %2 of %n volume(s)</source>
        <translation>
            <numerusform>Last backup %1, for %2 of %n volume</numerusform>
            <numerusform>Last backup %1, for %2 of %n volumes</numerusform>
        </translation>
    </message>
    <message>
        <source>Not on disk yet: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no deploy from this computer to compare with.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed by the last edit</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create with %1 vCPU and %2 of memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM and disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n reboot(s)</source>
        <translation>
            <numerusform>%n reboot</numerusform>
            <numerusform>%n reboots</numerusform>
        </translation>
    </message>
    <message>
        <source>Diff</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Closes the review, and shows the changes of %1 in Code</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS credentials for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the keys of an IAM user that has Castello&apos;s policy; they are saved in the key store. Or name a profile of the AWS CLI.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access key ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secret access key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Profile, instead of keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the IAM policy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter either the two keys or a profile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to AWS…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the AWS access keys or profile, and offers the IAM policy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos images on the hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A deploy downloads missing images. For hosts without internet access, download the image from its URL and upload it here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete unused images…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upload the missing image…</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Delete %n unused image(s)?</source>
        <translation>
            <numerusform>Delete %n unused image?</numerusform>
            <numerusform>Delete %n unused images?</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the hosts…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos images…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists, deletes and uploads the Talos images on the Proxmox VE hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>setup,token,secret,credentials,age key,deploy key,git,ssh</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>token,password,credentials,keys</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>upgrade,update</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle was not edited since the last deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard a pending edit…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gives one item the settings of the last deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files are in %1. Their secrets are those of the simulated lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files are in %1. Those with secrets are encrypted with SOPS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files were changed by hand and were not replaced: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files are no longer part of the castle: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The talosconfig is in %1. Only you can read it, and it is valid for a year.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no workloads repository. Add Flux from the palette.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workloads repository is empty. Deploy first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Backed up %1 of %n volume(s).</source>
        <translation>
            <numerusform>Backed up %1 of %n volume.</numerusform>
            <numerusform>Backed up %1 of %n volumes.</numerusform>
        </translation>
    </message>
    <message>
        <source>Recovering etcd: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is recovered. Deploy now to create any missing control planes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Then restart these workers one at a time: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moving %1, stage %2 of 3: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The move did not finish. Start it again to continue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster now runs as %1. Choose its target in the top bar to see it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name of the key store entry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the name of the entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This entry holds your age key. Manage it in the set-up checklist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your age key is in %1, not encrypted. Keep that file safe, and on another device.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maintenance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a mapping, for example {disk: ssd}</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” must start with v, as in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line is indented with no-break spaces; use ordinary spaces</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Put a space after the colon, as in “cores: 4”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secret in a Talos patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pool must be one range, or one IPv4 range and one IPv6 range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a GPU worker</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Tailscale to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Tailscale to all machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The group already has a disk “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the disk %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These machines already have Tailscale</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with %1, the host %2 runs %3 of %4 etcd members; the cluster loses its quorum if that host fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with %1, the host %2 holds all replicas of these volumes: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot migrate machines; add a machine at the new place and remove the old one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 can only migrate between the hosts of the provider %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot migrate live, because %2. It is shut down until it has arrived on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 migrates live to %2 and keeps running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 migrates to %2 while it is off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is on %2, the castle says %3; it stays where it is until you migrate it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secure Boot cannot be switched for %1, which already exists. Write the old value again, and add a new group with the other value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left out: they depend on your own hardware or network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>each new machine installs them and reboots once; a GPU driver needs an instance type with that GPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A VM can have at most %1 such devices</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not the name of a resource mapping</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An API token may not use device IDs. Create a mapping in Proxmox under Datacenter, Resource Mappings, and write its name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secure Boot installs from the signed ISO; remove the provider&apos;s template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clones of a template can install extensions and kernel arguments from Talos v1.13 on; upgrade Talos, or remove the provider&apos;s template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has a PCI or USB device</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its CPU type “%1” depends on the processor of the host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disk %1 is on %2, the castle says %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the device %1 was added by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has a PCI or USB device without a resource mapping, so it cannot migrate; remove the device in Proxmox first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is a linked clone on local storage, so it cannot migrate; move its system disk to another storage in Proxmox first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it has snapshots on local storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write free addresses of a network as components.metallb.pool, or set components.traefik.tunnel if a tunnel brings the traffic.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This must name a key store entry that starts with “registry”, such as registry-charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A login is never sent over http://; use https:// for the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux fetches %1 without its login, because the cluster has no SOPS key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the key with “castello identity cluster”, or in the set-up checklist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Services get IPv6 addresses only with cluster.dualStack: true</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pool contains %1, which a machine or the gateway uses; choose another range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not know the extension %1; the deploy checks it with the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not the name of an extension; write it like siderolabs/i915</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not one kernel argument; write a list such as [iommu=pt, &quot;console=ttyS0,115200&quot;]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The installer of Talos v1.9 drops kernel arguments; use Talos v1.10 or later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs the extension %2, which the image of “%3” lacks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk images and upgrades ignore the installer and kernel arguments of this patch; use the keys extensions and kernelArgs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn needs a file system on this disk; remove “format: none”, or give the raw disk another name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machines of “%1” have no TPM; set secureBoot: true for the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn on Secure Boot for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store the value with “castello secret set patch-NAME”, and write $(secret:patch-NAME) in the patch.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A patch can only refer to key store entries whose names start with “patch-”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This patch seems to contain a secret in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This proxy reaches the machines, but not Flux; set cluster.proxy instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These groups have no gateway, so they cannot pull images from the internet: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the address of your router as networks.%1.gateway.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the proxy as a URL without a login, such as http://proxy.example.org:3128</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a host, domain or subnet; write a list such as [.example.org, 10.0.0.0/8]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux does not send SSH through an HTTP proxy; allow SSH to this server in your firewall</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no network “%1”; choose one of: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A network for Longhorn needs IPv4 addresses and “cni: flannel”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect the group “%1” to the network %2, which carries all traffic between pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These typographic quotes become part of the value; write &quot; or no quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use straight quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a colon instead of “=”, as in “cores: 4”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove “#” and the rest of this URL; only a web browser needs that part</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This value contains a colon; put the value in quotes, or start a new line for the second key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line has no key; write “key: value”, or start a comment with “#”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The indentation of this line does not match line %1; start the keys of one mapping in the same column</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is an unresolved Git conflict; keep one version and remove the conflict markers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The aliases expand to more than 4 MiB of text; use fewer aliases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the login of the chart %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory has no extension %1 for Talos %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remove it, or choose a version of Talos that has it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>did you mean %1?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch needs a secret, and %1 has no “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 started its previous image again, so the upgrade stops. Check its console, change extensions or kernelArgs, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory %1 did not list the extensions of Talos %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster needs its own age key to decrypt the secrets of applications and charts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The groups have different images, so the file must have the name of its image. Save %1 as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set it up in Proxmox under Datacenter, Resource Mappings, or place the machine on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 has no device in the resource mapping %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the resource mapping %2 does not match the hardware of %1: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the resource mapping %1 is for mediated devices, which Castello cannot attach</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>use a mapping of whole devices or of SR-IOV functions</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the resource mapping %2 has %n device(s) on %1, too few for: %3</source>
        <translation>
            <numerusform>the resource mapping %2 has %n device on %1, too few for: %3</numerusform>
            <numerusform>the resource mapping %2 has %n devices on %1, too few for: %3</numerusform>
        </translation>
    </message>
    <message>
        <source>free a device first, add one to the mapping, or place the machine on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 did not arrive on %2; see its tasks and HA rules in Proxmox, and migrate again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is still off. A deploy without the migration starts it where it is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Media server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>GPU, Tailscale, raw disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>GPU worker, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A worker with the drivers for this GPU. It gets its device from the resource mapping “gpu”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Joins a group, or all machines, to your tailnet. The auth key stays in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raw disk %1, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk %1, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extensions: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kernel arguments: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs on %2, but the castle places it on %3. Use “Migrate a machine” to move it there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>moves from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>proxy %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Behind a tunnel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>tunnel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>migrate a machine&apos;s VM to another host, and update the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no machine “%1”; its machines are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has other changes that are not deployed; nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy them first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines in a cloud cannot be migrated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a name, such as data, to add a disk to each machine. Then set its size, storage and format.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New data disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other images are still missing; run the command without a file to list them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was not changed, because another program has it open. Close that program, or wait for the virus scanner or sync client, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Windows Credential Manager failed. It needs a desktop session, and an entry can hold about 18 KB. To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The macOS keychain cannot be used. Unlock the login keychain in Keychain Access. To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu can use the simulated lab only on Linux. On this system, programs written in Go ignore SSL_CERT_FILE and reject the lab&apos;s certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Press Enter to close this window.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On the internet: %1. To limit who reaches them, set “webAccess” of the provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reachable only from %1: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access to ports 80 and 443 changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the running load balancer keeps its addresses, because AWS cannot change them. The new elasticIps take effect after a destroy and a deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s HelmRelease does not accept the PROXY protocol, so applications and allow-lists see the load balancer&apos;s private address instead of the visitor&apos;s</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ports 80 and 443 of that balancer; Traefik gets the visitor&apos;s address through the PROXY protocol</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add a CNAME record for the load balancer. Its name changes with each redeploy; set elasticIps for a fixed address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add A records for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every Ingress becomes public, also those meant for your home network; list the networks that may reach ports 80 and 443</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n instance(s) with disks</source>
        <translation>
            <numerusform>%n instance with disks</numerusform>
            <numerusform>%n instances with disks</numerusform>
        </translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt cannot reach port 80, so HTTP-01 challenges fail; set components.certManager.challenge to a DNS provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The load balancer needs its own IPv4 address in each zone; list one Elastic IP for each of the zones %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. Under full CPU load, CPU credits add up to $%2 a month</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: “%2” is missing or invalid</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>account %1, region %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>more than $%1 a month</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>about $%1 a month</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle may be deployed at “%1”, but %2 cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle is deployed at “%1” (%2) and costs %3 there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read: %2. Restore it from Git, or delete it and check that the castle&apos;s region and credentials are those of the running cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set providers.%1.region back to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use credentials of account %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is deployed in %2, where it costs %3, but the castle and its credentials now address %4. %5 If that cluster no longer exists, delete %6</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Service %1 is of type ExternalName, which Traefik refuses without allowExternalNameServices</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s own 404 page</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s HelmRelease is not ready, so the load balancer was left unchanged; deploy again when it is ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These hosts were not checked: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only the hosts of Ingresses are checked before %1 is destroyed. HTTPRoutes, IngressRoutes and wildcard hosts are not checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this plan is for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To remove the whole cluster, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resources of %1 may exist in %2, and are charged.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing that is charged exists in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These resources exist in %1, and cost %2: %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is destroyed, but its record could not be updated: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in with: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The profile needs an MFA code, which Castello cannot ask for. Enter it in a terminal, and the AWS CLI keeps the session: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see the reason, run: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS profile “%1” has no keys of its own; install version 2 of the AWS CLI, which Castello asks for them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS CLI returned no keys for the profile “%1”. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This AWS account may not create load balancers yet, which is common for new accounts. Ask AWS Support to enable them in %1, then deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These AWS keys may not do %1; allow it in the policy of their user or role. “castello provider policy” prints all permissions that Castello needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS is verifying this account&apos;s first launch in %1. Wait for its e-mail, which can take up to four hours, then deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The free plan of this AWS account does not include this instance type. Upgrade to the paid plan in the Billing console, or set the group&apos;s instanceType to t3.small or m7i-flex.large.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>is off, because Traefik does not accept it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not an Elastic IP of this account in %2. Allocate one in the EC2 console, and write its address into elasticIps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Elastic IP %1 is in use by %2. Disassociate it, or wait a few minutes if its load balancer was just deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS terminated the new instance %1, most likely because these credentials may not use the KMS key that encrypts the account&apos;s EBS volumes. Allow kms:CreateGrant, kms:Decrypt, kms:DescribeKey, kms:GenerateDataKeyWithoutPlaintext and kms:ReEncrypt* on that key, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the tags of the instance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not support UEFI, which the Talos AMI needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set the group&apos;s instanceType to a newer type, such as t3.large</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the AWS credentials belong to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>check the provider: on Proxmox VE the certificate, token, privileges and storages; at AWS the identity, quota and dry runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>change the lab&apos;s AWS: account ID, restriction NAME (or none), quota VCPUS, sold-out TYPE (or none), requests PER-SECOND</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The credentials, the quota and the dry runs pass. Creating a load balancer has no dry run, and was not checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Registry login for the image of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster cannot connect to %1 on port 80, so cert-manager has not asked Let’s Encrypt yet. The DNS record may be missing, or the router may lack NAT loopback.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make the name resolve to Traefik&apos;s address inside your network; cert-manager retries by itself. Or use DNS-01: set components.certManager.challenge.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster reaches %1, but Let’s Encrypt cannot connect to it from the internet. cert-manager waits at least an hour before the next attempt.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let’s Encrypt reached another server than this cluster at %1. cert-manager waits at least an hour before the next attempt.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the public DNS record and forward port 80 to Traefik, or use DNS-01 with components.certManager.challenge. Then retry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Placeholder runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No pod is ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runs %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, no image found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the newest</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, newest is %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot list the tags of %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the name of the image, and that the cluster reaches its registry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The registry refuses the login for %1, or the image does not exist yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store a token that may read the image as “%1”, then deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image %1 is private, or does not exist yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Push the site once. Then make the package public, because GitHub creates it as private, or set apps.%1.credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux may not push the new version: the deploy key is read-only, or the branch is protected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the deploy key to the workloads repository again, with write access</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot write the new version to the workloads repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix what the message names; Flux tries again within five minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody suspended Flux&apos;s image automation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume it with “flux resume image”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No tag of %1 has the form %2-COMMIT-SECONDS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Push to the branch %1 with the workflow that Castello generates, or correct apps.%2.follow.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New versions of %1 are not published.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its pods run, but do not answer on port %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set apps.%1.port to the port on which the image listens.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set apps.%1.port to the port on which the image listens, and check its healthPath.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name of an image cannot have capital letters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 listens on port 80 unless it is configured otherwise, but apps.%2.port is %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the port to 80.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a registry login; name a key store entry that starts with “registry”, such as registry-blog</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image of %1 is pulled without its login, because the cluster has no SOPS key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an example, which is fine in the lab. Let’s Encrypt refuses it; write your own host name before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let’s Encrypt issues no certificate for %1, because it is not in a public domain; use a name in a domain that you own</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let’s Encrypt refuses e-mail addresses at %1, because it is not a public domain; write another address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the login for the image of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not deployed, or its secrets are not on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no certificate “%1”. The cluster has: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none</source>
        <comment>certificates</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No certificate has a failed attempt to retry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cert-manager is ordering %1. The cluster&apos;s health shows the result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Site files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the Containerfile, nginx.conf and the workflow to the repository of %1, and push to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>After the first push, make %1 public, or give the application a registry login.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>DNS record</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point %1 at your tunnel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point %1 at the load balancer or its Elastic IP.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point %1 at your router&apos;s public address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Router</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forward ports 80 and 443 to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give it write access, so that Flux can commit each new version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>retry every failed certificate order now, or order one certificate, such as blog/blog-tls</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add an image to the lab&apos;s registry, as a site&apos;s workflow would</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab&apos;s registry has %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Image: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TextPanel</name>
    <message>
        <source>Text of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tab indents. Escape, then Tab leaves the text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The drawing shows the last readable version. Line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ThemeCommands</name>
    <message>
        <source>&amp;System theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Light theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Dark theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Light or dark, as the system is</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dark text on a light ground</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Light text on a dark ground</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Tls</name>
    <message>
        <source>The private key cannot be read; give an unencrypted PEM key (RSA, EC or Ed25519).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate cannot be read; give it as PEM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The look at %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TofuCommand</name>
    <message>
        <source>Writes the castle as Terraform code, which takes over the machines that live</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Folder of the OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Looking at what lives, for the OpenTofu project…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The OpenTofu project lies in %1; begin with its README.md.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It is for the lab: after “tofu init”, run “castello lab exec -- tofu plan” there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Somebody changed these files, so they stay as they are: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;xport as OpenTofu project…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TopBar</name>
    <message>
        <source>Mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Top bar</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Search…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Main menu</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Main menu (F10)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Planning…</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pending change(s)</source>
        <translation>
            <numerusform>%n pending change</numerusform>
            <numerusform>%n pending changes</numerusform>
        </translation>
    </message>
    <message>
        <source>Castle: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::UsageChart</name>
    <message>
        <source>Usage over time; the arrow keys choose the moment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <comment>times</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values of %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::UsageModel</name>
    <message>
        <source>Name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not measured</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::UsagePanel</name>
    <message>
        <source>Shows the last day&apos;s usage of machines, pods and claims.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter by name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Usage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Claims</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>By network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing of this kind was measured.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>What is listed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Order</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Validate</name>
    <message>
        <source>Nothing in Proxmox can be called “%1”; write the name as Proxmox shows it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::VerdictBox</name>
    <message>
        <source>4  Check</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Commands that &amp;give the missing rights</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Chec&amp;k again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox VE %1 has what a deploy needs, and the token has the rights.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>A deploy would fail on %n check(s); you can still edit the castle.</source>
        <translation>
            <numerusform>A deploy would fail on %n check; you can still edit the castle.</numerusform>
            <numerusform>A deploy would fail on %n checks; you can still edit the castle.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>A deploy would work, with %n warning(s).</source>
        <translation>
            <numerusform>A deploy would work, with %n warning.</numerusform>
            <numerusform>A deploy would work, with %n warnings.</numerusform>
        </translation>
    </message>
    <message>
        <source>Run these as root in a shell of a host, then check again. They may be run twice.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::VersionsCommand</name>
    <message>
        <source>Check for ne&amp;wer versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asks the Image Factory for new releases of Talos, and tells what the castle can be upgraded to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asking the Image Factory…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit the versions</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::VmSteps</name>
    <message>
        <source>the task of an interrupted run to end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is nothing that Proxmox VE does</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is gone; plan again</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::WebsiteCommands</name>
    <message>
        <source>Select at least one file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has changed since this dialog opened. Cancel, and start again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry failed certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asks cert-manager to order each certificate again whose last attempt failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Asking cert-manager…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the Hugo site&apos;s files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the Containerfile, the nginx configuration and the workflow into the site&apos;s folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a Hugo blog first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the folder of the Hugo site “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files in %1 are up to date.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Files of the site “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files are written into %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the changes of</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes of the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files are in %1. Commit and push them to publish the site.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::WelcomePage</name>
    <message>
        <source>Welcome</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draw a Kubernetes cluster, see what it means, deploy it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New here? Rehearse the sample: six machines come up in a simulated data centre on this computer. Nothing leaves it, and no account is needed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;New castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recent castles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1   %2</source>
        <comment>a recent castle: name and where it is</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1   %2 (missing)</source>
        <comment>a recent castle: name and where it was</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not there any more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take %1 off this list; the file stays</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Back to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rehearse the &amp;sample</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Workbench</name>
    <message>
        <source>Palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Outline</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan</source>
        <comment>panel</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run</source>
        <comment>panel</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>History</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Next problem</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the next problem, and its item on the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workbench</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Logs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Usage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drills</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sidebar</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Monitoring</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Activity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Maximise</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close the activity panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Generated files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set-up checklist</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::YamlSchema</name>
    <message>
        <source>“%1” is not what its tag !!%2 says; correct one of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The tag “%1” is not known here; remove it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::YamlTab</name>
    <message>
        <source>Text of the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open in Code</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::cli</name>
    <message>
        <source>%1 exists; name a file that does not</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote %1 with the identity %2. Change addresses, hosts and storages to yours, then: castello validate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files of %1 lie in %2; secret ones are encrypted for its operators.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rehearsal of %1: simulated machines behind the real protocols, at %2 times real time. Nothing leaves this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try: castello plan %1 --provider lab; castello destroy %1 --provider lab; castello lab stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is valid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>hint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>
Stopping; what runs is brought to a safe point. Press again to end at once.
</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nobody is there to ask; nothing was done. Add --yes to go ahead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing was typed; nothing was stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Passphrase of the key file:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The same again, for the new file:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the two passphrases differ; nothing was stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>that would make %1 wrong; nothing was written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 asks for the second factor of %2: six digits, or a recovery key (not shown):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Left alone, because a person or another castle wrote or changed them: %1. Generate into another folder, or delete them to get them anew.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No longer part of the castle; delete them if you do not need them: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the output is incomplete, because it could not be written: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
</TS>
