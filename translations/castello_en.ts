<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>Canvas</name>
    <message>
        <source>Castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tab: next item  ·  Enter: edit  ·  F6: next panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n need(s) attention</source>
        <translation>
            <numerusform>%n needs attention</numerusform>
            <numerusform>%n need attention</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>CanvasWorld</name>
    <message>
        <source>Diagram items in view</source>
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
        <source>Choose a starting point (Enter selects the first), or click a tile in the palette.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The YAML text cannot be read as a castle</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>FlowSwitches</name>
    <message>
        <source>Connection lines to show</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>GestureLayer</name>
    <message>
        <source>Drag to connect</source>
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
        <source>Zoom to fit the whole diagram</source>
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
        <source>Select a machine or an application, or a service or workload in Health</source>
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
        <source>Shell in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forward a port to %1?</source>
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
    <message>
        <source>Save the castle first: the terminal needs the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab does not run the pods of Helm charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No terminal was found. Set the environment variable TERMINAL, or run this command in your own terminal:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until you stop forwarding or close the castle, every user and program on this computer can reach this service, even if it has no login. The port cannot be reached from the network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no workload %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Forward the port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select an application, or a workload in the Health panel</source>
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
        <source>VMs on provider %1 cannot be adopted; deploy to create a new VM for the machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>check that the castle&apos;s credentials have permission to read the VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add the VM to the Proxmox pool %1, which contains the castle&apos;s machines</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Age</name>
    <message>
        <source>the age file is damaged or was changed (%1); restore it from Git or a backup</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::AmountField</name>
    <message>
        <source>none</source>
        <comment>an empty field</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unit of size</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values differ</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasCommands</name>
    <message>
        <source>Adds a machine to the selected group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes a machine from the selected group</source>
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
    <message>
        <source>Draws a connection. Choose its other end with the arrow keys, then press Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Selects one of the item&apos;s connection lines, so that you can delete it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select ne&amp;xt connection</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place machine on &amp;host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose the host with the arrow keys, then press Enter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One machine &amp;more in the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One machine &amp;less in the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;onnect to another item</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CanvasGestures</name>
    <message>
        <source>Drop the item on a host</source>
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
        <source>Arrange automatically</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CastleMonitor</name>
    <message>
        <source>%1 (lab time)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not monitored while the castle has errors.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the cluster…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is being destroyed, so its machines stop responding.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Times are in lab time, which runs faster.</source>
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
        <source>%1 did not open a WebSocket; check whether a proxy is blocking it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” could not be run in %2; minimal images often have no shell or tools.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Port %1 of the pod %2 does not respond.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The connection to the pod %1 ended before the command in the pod finished.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ChoiceField</name>
    <message>
        <source>values differ</source>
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
        <source>“%1” is an address inside a network, not the network itself; use %2</source>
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
        <source>a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an AWS access key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a password in a URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There seems to be %1 in plaintext here; remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castle files are committed to Git. Store secrets in the key store, and use the name of the entry here. A secret that was committed must be replaced. In a patch, use $(secret:patch-NAME).</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::CodePrompt</name>
    <message>
        <source>no two-factor code was entered</source>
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
        <source>the data was changed or was encrypted with another key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a public key used for age encryption is invalid (a low-order point); create a new key</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Deadline</name>
    <message numerus="yes">
        <source>no response within %n second(s)</source>
        <translation>
            <numerusform>no response within %n second</numerusform>
            <numerusform>no response within %n seconds</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>castello::DeployOutlook</name>
    <message>
        <source>What Deploy will do</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the &amp;impact</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DeployedFields</name>
    <message>
        <source>was not set</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>was different</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revert %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DesktopNotifier</name>
    <message>
        <source>Show Castello</source>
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
        <source>The machine cannot sync its clock, so it cannot join the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machines reach the internet (registry.k8s.io) and each other (TCP 2379 and 2380).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s image lacks the system extension iscsi-tools, which Longhorn needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No disk of the machine fits the volume.</source>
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
        <source>Open the VM&apos;s console. If Talos shows no address or a different one, its network or VLAN is wrong. If it keeps rebooting, the CPU type is too old.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the step&apos;s messages and the VM&apos;s console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An image cannot be pulled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A service or container fails on the machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No control plane is up yet.</source>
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
        <source>The registry refuses the image: it is private, or its name is wrong.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container was killed because it ran out of memory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container exits right after it starts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pod Security forbids these pods in their namespace.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods cannot be evicted: it would violate a PodDisruptionBudget.</source>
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
    <message>
        <source>The machine&apos;s network is not ready: the gateway or the DNS server does not respond.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the gateway and DNS servers in the castle file match the machine&apos;s real network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow the machine to reach a time server (UDP 123; since Talos v1.14 also TCP 4460), or set your own server under “ntp” of its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is not running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM was powered off, or its host ran out of memory; deploy again to start it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow the machine to reach the registry named in the message, or check the registry&apos;s mirror (cluster.registryMirrors) and its CA and credentials (sources).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Images are still being pulled, or containers are still being created.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the operation again to keep waiting; a local registry mirror (cluster.registryMirrors) speeds up pulls.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The messages show what each component is waiting for; use “talosctl logs” and “talosctl dmesg” for details.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos shows the service and what it is missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not start: its image cannot be pulled, or the control planes cannot reach each other.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pod network does not start: the CNI images cannot be pulled, or no CNI is installed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the machine reach the internet (ghcr.io); if “cni: none” is set, install your own CNI.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy the machine and deploy again: it is then recreated from the castle&apos;s own image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the VM has the data disk, with the size set in the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not respond at its planned address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine accepted its config, but has not responded since.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the VM&apos;s console: Talos shows what it is waiting for. A worker waits for the first control plane.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server at the API endpoint presents a certificate for a different name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the endpoint&apos;s DNS name points to this cluster&apos;s control planes, and that all of them are running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The control planes are running, but the API endpoint is unreachable from this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual IP (VIP) must be in the control planes&apos; network, and this computer must have a route to that network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a machine first, or relax the PodDisruptionBudget of the pod named in the message.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the VM&apos;s console, and run the operation again when the shutdown has finished.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The step&apos;s last message is from Flux. Often something external is missing: an image, a DNS name that points to the cluster, or a free IP address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Correct the image name in the castle file or in Git, or push the image to the registry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The container needs a Secret or ConfigMap that does not exist, or is not allowed to run as its configured user.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the object named in the message to the workloads repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pod is waiting for a volume that has not been provisioned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the PVC uses a storage class that exists, and that Longhorn is healthy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No node has enough free resources for the pod, or the nodes that do are cordoned or tainted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lower the pod&apos;s resource requests, uncordon a node, or add a worker.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reduce the privileges that the pods request, or make the namespace privileged (privileged: true in a chart).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Git server rejects the cluster&apos;s deploy key, or presents an unexpected host key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster cannot reach the Git repository or its branch.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the Git server is up, and that the machines can reach it with their DNS and gateway settings.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The manifests in Git cannot be applied.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The resources that Flux applied did not become ready in time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enable VT-x or AMD-V in the host&apos;s firmware. If the host is itself a VM, enable nested virtualisation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host does not have enough free memory for this VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop other workloads on the host, give the machine less memory, or place it on another host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host cannot reach the internet, or cannot resolve DNS names.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the host&apos;s network, or set “imageTransfer: upload” so that this computer downloads the image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A proxy or firewall between the host and the internet presents its own certificate.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make the host trust the CA of that certificate, or set “imageTransfer: upload”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last messages of the failing service or container are shown; check the castle&apos;s patches, sysctls and memory first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the image name; a private image needs a registry login (“sources” in the castle file) or an imagePullSecret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise the container&apos;s memory limit, or give the machine more memory.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the container&apos;s settings or image. The log of its previous run says why it exits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn protects a volume whose data depends on this machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy again when each volume has a healthy replica on another machine. Do not change Longhorn&apos;s PodDisruptionBudget.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A volume of the pod cannot be attached or mounted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The message names the volume. Check that it exists, that Longhorn is healthy, and the kernel log of the pod&apos;s machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine has too few cores or too little memory for the pods that must run on it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the machine&apos;s group more cores or memory, and deploy.</source>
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
    <message>
        <source>Shows or hides this kind of connection line in the diagram</source>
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
    <message>
        <source>Positions all items automatically; can be undone in one step</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Zoom to &amp;fit</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DrillModel</name>
    <message>
        <source>Now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Component</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State over time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::DrillPanel</name>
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
        <source>Quorum, replicas and applications are shown here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host or machine</source>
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
        <source>Wait for the run to end</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy to the simulated lab. Then cut a host&apos;s power or crash a machine here, and see how the cluster reacts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>State of the components during the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab simulates a failure and repairs it after a while. No real hardware is affected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start the failure drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Simulate new DHCP leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failure drill did not run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drills run only in the simulated lab: choose it as the target, and deploy there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drills are not available in a simulated cloud.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Report of the failure drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cause that Health showed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remedy that Health showed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Events during the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No events yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No failure drill is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This drill cannot be ended early</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failure is already repaired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failure is repaired. Waiting for everything to be up again…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill running: %1 has no power</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill running: %1 has crashed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill running: the disk of %1 is full</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill running: etcd is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill running: new DHCP leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All events</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drill ending: the cluster is recovering</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The failure lasts %1 of lab time</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Engine</name>
    <message>
        <source>VM %1 on %2 was destroyed in an interrupted run; disks with its VMID are still there: %3. %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an interrupted run was creating VM %1 on %2, and a VM with that VMID exists but the token cannot see it. If the VM is locked, it is a leftover of that run: ask an administrator to run qm unlock %1 and qm destroy %1 on that host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VM that the token cannot see</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::EngineExecutor</name>
    <message>
        <source>the secrets bundle %1 is missing; restore it from Git, because the machines cannot be accessed without it</source>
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
        <source>No matching events in the last week.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Event details</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ExampleValuesDialog</name>
    <message>
        <source>Your own values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These replace the example values in the castle file. An empty field changes nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use these values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Domain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>It replaces the example domain in %1. You create the DNS records yourself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your e-mail address, for Let’s Encrypt</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Container image of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace the example values</source>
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
        <source>Save the talosconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bug report</source>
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
        <source>Writing the generated files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collecting the bug report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the whole bug report. Secrets were removed; the names and addresses of your machines and servers were not. Castello does not send it anywhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Objects checked in the workloads repository: %1, %2.</source>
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
        <source>The Image Factory&apos;s list for Talos %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes reach running machines through a rolling upgrade.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle is set to offline, so Castello&apos;s built-in list is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Querying the Image Factory…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory did not respond, so Castello&apos;s built-in list is shown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not a listed extension</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FieldRow</name>
    <message>
        <source>inherited from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name of the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset to %1, inherited from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset the field %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>overrides the value %1 inherited from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revert</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Revert %1 to its deployed value</source>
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
        <source>&amp;Save anyway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace “%1”?</source>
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
        <source>Saves a copy with its own castle ID, so that the copy does not manage this castle&apos;s machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unsaved changes will be lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle in that file will be lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” contains a readable castle, which would be overwritten. The current text cannot be deployed; see Problems for its errors.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Leave this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Stay in this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replace the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This copy has its own castle ID. If the original castle has machines, it keeps them; deploying the copy creates new machines.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FileGuard</name>
    <message>
        <source>“%1” was changed by another program.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Co&amp;mpare</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” no longer exists. Save to write it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was changed by another program, and you have unsaved changes. Which version do you want to keep?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare the file on disk with your version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lines with − are only in the file on disk; lines with + are only in your version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;load and lose my edits</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Keep my edits</source>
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
        <source>Other files of this item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All edits since the last deploy</source>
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
    <message>
        <source>Replaces the secrets with placeholders again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lines of the file to show</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>View mode of the file</source>
        <translation type="unfinished"></translation>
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
        <source>there is no release %1 of Flux; correct versions.flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux %1 cannot be fetched from %2 now; try again later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle uses %1 but does not pin its version; set %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file downloaded for Flux %1 is not a Flux manifest; check that no proxy changes the download</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot read from “%1”; set gitops.workloads.remote to ssh://git@HOST/OWNER/NAME or https://….</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::FluxCommands</name>
    <message>
        <source>Flux manages nothing yet: deploy first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wait for the current run to end, or stop it</source>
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
        <source>The cluster differs from Git:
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
        <source>In sync with Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows how the selected Kustomization, or everything Flux manages, differs from the workloads repository; changes nothing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconciles the selected Kustomization, or all of them, with the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspends reconciliation of the selected Kustomization, or of all of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resumes reconciliation of the selected Kustomization, or of all of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle does not use Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux has not responded yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In sync with Git, as far as it could be compared:
%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconciled by Flux: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux reconciliation suspended: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux reconciliation resumed: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Gestures</name>
    <message>
        <source>Add host %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add network %1</source>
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
        <source>Duplicate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Longhorn</source>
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
        <source>There is no provider “%1”</source>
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
        <source>Traefik routes a host name to an application or to Monitoring</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn provides volumes to applications</source>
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
        <source>A host cannot be placed on another item; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cloud cannot be placed on another item; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A network cannot be placed on another item; drop it on the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drop machines on a host, a network or the background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A castle can have only one item of this kind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cluster has only one group of control planes; change its count instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle already has this component, and can have only one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A load balancer assigns addresses from a network; add a network first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only machines can be connected to a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This item is not a network; end the connection on a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only a group of machines has a count</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>A group can have at most %n machine(s)</source>
        <translation>
            <numerusform>A group can have at most %n machine</numerusform>
            <numerusform>A group can have at most %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>Only machines can be placed on a host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle itself cannot be removed; create a new one instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove a connection of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle already has an infrastructure repository and a workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the machine count of %1 to %2</source>
        <comment>a group to a number of machines</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines can be connected only to a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A network can be connected only to machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle already has the items on the clipboard, and can have only one of each</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a frame to the diagram</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add Git repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is on the host %2 already</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place %1 on host %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect Monitoring to Traefik to give Grafana a host name</source>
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
        <source>Duration</source>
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
        <source>Default: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allowed values: %1 to %2.</source>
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
    <message>
        <source>Operation</source>
        <comment>kind of run</comment>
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
        <source>No run yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Earlier runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume checks the current state, shows the remaining steps, and continues after you confirm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every deploy and destroy of this castle is recorded here, with the duration of each step.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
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
        <source>the server has no address yet</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::IdentityCommands</name>
    <message>
        <source>Copies the key that decrypts your castles&apos; secrets to the clipboard, so that you can store it safely</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy my age ke&amp;y</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An age key was created for you and is stored only in %1. It decrypts the secrets of your castles: if you lose it, you lose those secrets. Keep a copy, for example in a password manager.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the age &amp;key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no age key in %1 yet. Castello creates one when you connect to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your age key is on the clipboard. Paste it in a safe place, then copy something else to clear the clipboard.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Import</name>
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
        <source>machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: %2</source>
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
        <source>the end of the line</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not declared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a closing quotation mark</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: a machine has more than %2 documents and patches; import fewer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be imported: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine could be read:</source>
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
        <source>The import was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle would be larger than %1 MiB; import without the largest patches</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this VM matches no node by name or address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value must be between %1 and %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a valid host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these addresses came from DHCP and are now static; make sure that the DHCP server does not assign them to other devices</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this value was encrypted, and is now in plaintext in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMIDs of a group are assigned in the order of its addresses; an adopted VM keeps its VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not specified in the imported files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only some machines had this MTU; it now applies to all machines in the network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine has this address, so it is treated as a virtual IP (VIP); if it belongs to a load balancer, set loadBalancer instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a valid Kubernetes API address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle uses the virtual IP (VIP) as its endpoint; the old endpoint stays in the certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello always uses port 6443 for the Kubernetes API</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file specifies the prefix length of this network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no gateway was found; set it to the address of your router</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file specifies a static address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine configs contain documents that need a later Talos version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello supports Talos v1.%1 to v1.%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not support the original Kubernetes version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle installs no CNI; install your CNI with Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has a new ID, so no existing VM belongs to it. Use the command “adopt”, or, if Castello created the VMs, set the ID found in their Proxmox notes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos image includes %1, so Longhorn is assumed; set the Longhorn version that your cluster runs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to use both IPv4 and IPv6, set cluster.dualStack and the network&apos;s ipv6 key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this setting is specific to the old hardware; disks and networks are defined in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this value may be a secret, and secrets do not belong in a castle file; if it is not a secret, add it as a patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this value was encrypted, and a castle file is stored in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>templates cannot be imported; render the template and import the output</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a kind of file that Castello imports</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>empty file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not part of the Terraform project that defines the VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Terraform JSON syntax is not supported; import the state file instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no age key is available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is encrypted, and no available key can decrypt it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is sensitive, or cannot be determined without running Terraform</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is stored in an external vault</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is a template expression; import the rendered output instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not defined in any readable talenv.yaml</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the URL contains credentials, which do not belong in a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this machine is not in the running cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files describe several clusters: %1. Specify the files of only one cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files describe more than %1 machines; import fewer machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 is nested more than %2 levels deep; split the expression into locals</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1 is not valid Terraform: expected %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the “}” that closes this block</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1.%2 is known only after an apply; import the state file instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot evaluate %1(); import the state file instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1() does not accept these arguments</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is too large or too deeply nested</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an OpenTofu project does not contain these settings; its README.md lists everything that you must add</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machines were found in these files. Specify Talos machine configs, a talconfig.yaml or topf.yaml, or a Terraform project or state with Proxmox VE VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>custom installer images are not imported; Castello uses installers from the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello supports disk encryption only with nodeID, a KMS, or a TPM with Secure Boot; see cluster.diskEncryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a valid IP address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a taint is encrypted or unresolved; add it to the group by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not an official Talos extension</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the kernel argument is encrypted, unresolved or a secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this schematic may include extensions that are missing from the castle&apos;s Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>without the cluster&apos;s secrets, a deploy creates a different cluster; import them with the command “secrets import”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the document is nested too deeply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a machine config document or patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this JSON patch operation cannot be converted to a merge patch: %1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not valid YAML: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot evaluate {{ %2 }} in line %1 of this template; import the output of “topf render” instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello supports only one address per machine in each network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only the default route is imported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this additional network was not imported; add a network to the castle, then give the group addresses in it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMs have plain network interfaces; configure bonds, bridges and VLANs on the host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine type is not a valid Talos role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the talosconfig has no valid current context; select one with “talosctl config context”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not an IP address; Castello needs static IP addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine references this patch; to use it, list it under patches in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to import this patch, also specify the file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle has no equivalent setting; you may be able to set it with a patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file is missing; restore it, or remove it from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a .tfvars file can contain only literal values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this secret is in plaintext; create a new one in Proxmox, and store it with castello secret set %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no VM has the address %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot determine which of these configs belongs to which VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not among the imported files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is sensitive, and a castle file is stored in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the source of %1 is not on this computer; import the state file instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>var.%1 has no value in any file; also specify the .tfvars file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the module&apos;s source is not among the imported files; specify a folder that contains both the project and the module, or import the state file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this resource is not a VM, so it is not imported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Terraform project is too complex to evaluate; import the output of “tofu show -json” instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there are several variable files; specify only the one to use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be imported: line %2 is not valid JSON. Generate the file again with “tofu show -json”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the state is encrypted; import the output of “tofu show -json” instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the state contains no Proxmox VE VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle has no equivalent setting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an additional disk has no size; add it to the group&apos;s dataDisks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this device needs a resource mapping in Proxmox; add the mapping&apos;s name to pciDevices or usbDevices</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>larger than the import limit of %1 MiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>symbolic link, which the import does not follow</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The import is limited to %1 files and %2 MiB; specify the folder of a single cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a readable file; specify the files to import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane node responds, and only control plane nodes have the cluster&apos;s secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all machines in a network must use the same value for this setting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the newest version contract (the Talos version of the config format) that matches these files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the version contract (the Talos version of the config format) that best matches the machine configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not imported, because Castello configures this setting itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not include this setting in the Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value in a Terraform expression has the wrong type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the result of a Terraform expression is not a number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a line “%1” that closes the heredoc</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a valid escape character (n, r, t, u, &quot; or \) after the \</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Imported values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Assumed values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings not imported</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this patch is applied to all machines, based on the file name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this patch is applied to the control planes, based on the file name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this patch is applied to the workers, based on the file name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the import does not run topf&apos;s nodesProvider program; to get its machines, import with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file specifies the machine&apos;s role (control plane or worker); it was guessed from the names</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no file or name indicates the machine&apos;s role (control plane or worker); check that the assumed role is correct</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the imported cluster endpoint is the address of one machine and is unreachable when that machine fails; the castle uses one endpoint for all control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in a castle, the addresses of a group are consecutive, and each IPv6 address ends like the machine&apos;s IPv4 address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only the unencrypted values of this file were read: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the import source %1 has a different value for this setting, which takes precedence</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the config of these machines is taken from other imported files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this machine is treated as the same machine as %1, because their names end the same way</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine %1 has the same IP address as this machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Terraform value has no attribute or element “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no “%1” template directive at this position</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this file is not needed, because the Terraform state file %1 has all values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skipped by the import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this machine config belongs to another cluster, %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the list of machines is taken from other imported files; to query the running machines instead, import with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is the machine config of a role (control plane or worker), and no file lists the machines that use it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Terraform value %1 depends on itself</source>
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
        <source>Import a fol&amp;der…</source>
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
        <source>S&amp;top the import</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a castle from a cluster&apos;s files: machine configs, a talosconfig, talhelper, topf, Terraform</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a castle from all the files in a cluster&apos;s folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Querying the machines…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reading the files to import…</source>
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
        <source>In the castle</source>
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
        <source>Item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Source</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reason</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Query the m&amp;achines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reads from the machines in the talosconfig, without changing them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Settings that the import read, assumed or left out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Original value</source>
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
        <source>Duplicates %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;move</source>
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
        <source>Write the Hugo site&apos;s files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle file cannot be parsed. Fix it in Code, then continue editing here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens this item in the provider&apos;s web interface, in your browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes %1 from the castle; can be undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A placeholder image runs until the site&apos;s first image is published.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>‹ Castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the settings of the whole castle, such as its versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the Talos config</source>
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
        <source>the journal in %1 cannot be written, so no further steps are started; free up disk space or make the folder writable, and run again</source>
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
        <source>“%1” is not a key store; use keychain, environment or file:PATH</source>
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
        <source>Save the kubeconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the secret file that kubectl needs to reach the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only you can read the saved kubeconfig. Try it: kubectl --kubeconfig %1 get nodes</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Lab</name>
    <message>
        <source>The lab cannot open a port on this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab cannot open its control socket %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing responds at %1 port %2 in the simulated lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab does not respond; start it again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request to the simulated lab was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab rejected the request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab (%1) cannot be started; build or install it in the same folder as castello.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The running lab has a different version (%1); stop it with &quot;castello lab stop&quot;.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab does not respond; see its log in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the simulated lab&apos;s in-memory key store</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Lifetime</name>
    <message>
        <source>“%1” is not a valid duration; use a whole number followed by m (minutes), h (hours) or d (days), for example 12h</source>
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
        <source>&amp;Save</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Time runs %1 times faster in the simulated lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extend cluster &amp;lifetime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Extend the cluster&apos;s lifetime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lifetime of cluster %1 is now %2. Save the castle to write this change to the file.</source>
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
        <source>Choose from a list</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose from a list (Alt+Down in the field)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values differ</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply (Enter)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Apply</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not set</source>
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
        <source>Only %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Filter</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows only entries for the item that is selected on the canvas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot query the cluster</source>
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
        <source>User and password</source>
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
        <source>USER@REALM!NAME, as Proxmox lists it under Permissions, API Tokens</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A two-factor code is requested later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A two-factor code is requested when needed and never stored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No token yet? &amp;Commands to create one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>API token: only the privileges that you grant</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in &amp;with</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Include the realm, for example root@pam or name@pve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox shows the secret only once, when the token is created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run these commands as root on a host (in the web interface: select the host, then Shell). The token&apos;s secret is printed only once, as “value”. The commands grant only the privileges that a deploy needs; run them again if you change the choices below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Token &amp;secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secret of the token ID above, or ID=SECRET</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secret is stored as “%1” in %2, never in the castle file. If it is already stored, leave the field empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a keychain, Castello offers an encrypted file.</source>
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
    <message>
        <source>Shows the container&apos;s log from before its last crash</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The selected item has no log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Paused; %n new line(s) waiting.</source>
        <translation>
            <numerusform>Paused; %n new line waiting.</numerusform>
            <numerusform>Paused; %n new lines waiting.</numerusform>
        </translation>
    </message>
    <message>
        <source>Source of the log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (kernel log)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MacAddress</name>
    <message>
        <source>“%1” is not a valid MAC address for a network interface; use six pairs of hexadecimal digits, for example BC:24:11:00:01:55</source>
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
        <source>F&amp;ull screen</source>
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
    <message>
        <source>The last rehearsal of this castle did not finish. Resume shows the remaining steps for the current castle, and runs them after you confirm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The last run of this castle on its real providers did not finish. Resume shows the remaining steps for the current castle, and runs them after you confirm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores the default layout of the panels</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enters or leaves full screen mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists all shortcuts, and lets you change them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave the welcome page first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server is added. The checklist shows what else a real deploy needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the set-&amp;up checklist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another window or a terminal is changing this castle&apos;s cluster.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::MaintenanceCommands</name>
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
        <source>Recover etcd…</source>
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
        <source>Type the castle&apos;s name, %1, to confirm</source>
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
        <source>Adopting the VM…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes an etcd snapshot if one is due, updates the list of volumes, and renews exported configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores etcd after it has permanently lost its quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Running scheduled maintenance…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name does not match the castle&apos;s name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM to adopt must be stopped. The next step shows what changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the changes…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Adopt the VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up the volumes now</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Mebibytes</name>
    <message>
        <source>“%1” is not a valid size; use a whole number with MiB, GiB or TiB, for example 8GiB</source>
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
    <message>
        <source>The next step shows whether the machine keeps running during the migration. Nothing moves before you confirm it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the migration…</source>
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
        <source>The castle has no other provider: add a cloud from the palette</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys the cluster with its data on another provider, then destroys it on the current one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the cluster to</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move cluster %1 to another provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volumes move to the other provider through their backups in an S3 bucket. The next step shows the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the plan…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the cluster without its volumes, and lose their data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Planning the move of the cluster to another provider…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Starting the move of the cluster to another provider…</source>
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
        <source>none</source>
        <comment>an empty field</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>values differ</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OfferBox</name>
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
        <source>Storage for the machines&apos; disks</source>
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
        <source>All machines of the castle are created in this resource pool. A dedicated pool limits the privileges that the token needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Storage for the boot image; it must allow the content type “import” or “iso”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox renews a server&apos;s certificate within two years. Its CA is valid for ten years and signs the certificates of all hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bridge for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox bridge or VNet that connects to this network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token sees no storage on these hosts: either it lacks privileges, or the hosts have no storage in common. Type the storage names, and see the check below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No storage allows the content type “%1”. Allow it, for example with “pvesm set %2 --content %3”, and check again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Disk storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>I&amp;mage storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>3  Hosts, storage and networks to use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The disk storage %1 has %2 free.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For this server only, also trust its CA, so that &amp;you need not confirm a renewal</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::OpenSite</name>
    <message>
        <source>the lab does not simulate %1, so this castle cannot be rehearsed</source>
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
        <source>&amp;Replicas of %1:</source>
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
        <source>Restore a &amp;backup…</source>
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
    <message>
        <source>Marks a failed node out of service, so that its pods and volumes move to other nodes; the machine must be powered off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores the volume from one of its backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine may stay cordoned or switched off until you run the operation again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no backup. The Backups component, in the palette, creates backups on a schedule.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, in the simulated lab?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, in cluster %2?</source>
        <comment>operation, castle</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host %1 has &amp;no power: continue</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale a workload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checking the impact of the operation…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes left be&amp;hind…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists the volumes that no application uses, to attach or delete them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Listing the volumes…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Attach the volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete the volume</source>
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
        <source>&amp;Duplicate	Ctrl+D</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Remove	Del</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One machine &amp;more in the group	+</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One machine &amp;less in the group	-</source>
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
        <source>Nothing matches. Any chart can be added as “Other Helm chart”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find an item or chart</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle file has errors; fix them first.</source>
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
        <source>&amp;Previous panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Go to %1</source>
        <comment>a panel</comment>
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
    <message>
        <source>Moves the keyboard focus to the next panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moves the keyboard focus to the previous panel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the panel %1 and moves the keyboard focus to it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PassphrasePrompt</name>
    <message>
        <source>no passphrase was entered</source>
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
        <source>reading the certificate authority (CA)</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Plan</name>
    <message>
        <source>the plan is damaged; create a new plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not a plan that Castello can read; create a new plan</source>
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
        <source>Details</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resource</source>
        <comment>column of the plan</comment>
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
        <source>Planning…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Comparing the current state with the castle. Nothing is changed.</source>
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
    <message>
        <source>Runs this plan after you confirm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Planning failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopping the operation…</source>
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
        <source>old</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>power state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed Talos settings</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PlanRunner</name>
    <message numerus="yes">
        <source>timed out after %n minute(s). Check the cluster&apos;s health, then run again to resume</source>
        <translation>
            <numerusform>timed out after %n minute. Check the cluster&apos;s health, then run again to resume</numerusform>
            <numerusform>timed out after %n minutes. Check the cluster&apos;s health, then run again to resume</numerusform>
        </translation>
    </message>
    <message>
        <source>components that started during the wait: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Planner</name>
    <message>
        <source>No changes: everything is up to date.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 to create, %2 to change, %3 to destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 may belong to this castle, but could not be read, so it is not destroyed; check that its host responds, then destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an etcd member cannot change its address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every VMID from %1 to %2 is in use, so none is left for %3; extend “vmids” of group “%4”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is restarted</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::PortDialog</name>
    <message>
        <source>Cost: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castle %1 on provider %2: cloud portability report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cloud portability report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>C&amp;ontinue the deploy</source>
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
        <source>Copy real secrets to the clipboard?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save as</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle file cannot be parsed; these files come from its last readable version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Anyone who sees this screen, or a recording of it, can take control of the cluster. The secrets are hidden again when you open another file, change the castle or leave this panel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Decrypting the secrets…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secrets cannot be decrypted while the castle has errors or its key store is unavailable.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Anyone who has these keys can take control of the cluster, and nothing protects them outside this window. The encrypted files that the generate command writes are safe to store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save real secrets to a file in plaintext?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are the real secrets. They are hidden again when you leave this panel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secrets cannot be shown: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Reveal the secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Go ahead with real secrets</source>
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
        <source>&amp;Show item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applies all quick fixes, as one step that can be undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select a problem to see its explanation and how to fix it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the item</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next problem</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Next problem (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos images…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The design has no problems.</source>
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
        <source>crash dumps could not be disabled, so secrets could be written to one; run Castello outside the sandbox that prevents disabling them</source>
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
        <source>&amp;Cancel</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name of this provider in the castle file. With the name “home”, host pve is written as home/pve</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid address; use a form such as 192.168.1.10 or https://pve.lan:8006</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Send the credentials “%1” to %2, too?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Send credentials</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Provider &amp;name in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Progress of the connection to Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use this ser&amp;ver</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use an encrypted file…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Proxmox</name>
    <message>
        <source>This server runs Proxmox VE %1, which does not support privileges on bridges, has a different API behaviour and no longer gets security updates. Upgrade it to 8.0 or later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server returned a task ID that is not a valid Proxmox task ID (UPID).</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Recovery</name>
    <message>
        <source>%1 cannot be written, so the recovery was not started; free up disk space, or make the folder writable</source>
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
        <source>Decide &amp;later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Recover unsaved work</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Discard unsaved work</source>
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
        <source>First type the castle&apos;s name, %1, above</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This plan runs on %1. Takes roughly %2 (estimate).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Move the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move cluster %1 to provider %2?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>First, the new cluster %1 is deployed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Then the old cluster %1 is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>About %1 in the lab, where machines and Git are simulated. Roughly %2 on real hardware (estimate). The effects below happen only in the lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) conflict with edits in Git.</source>
        <translation>
            <numerusform>%n change conflicts with edits in Git.</numerusform>
            <numerusform>%n changes conflict with edits in Git.</numerusform>
        </translation>
    </message>
    <message>
        <source>Keep the edits in &amp;Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Use the castle&apos;s values</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the plan with this choice. Nothing is changed yet.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RootCauseView</name>
    <message>
        <source>Since %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>First seen %1</source>
        <translation type="unfinished"></translation>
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
    <message>
        <source>This action is not available now</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The “All items” view lists %n more.</source>
        <translation>
            <numerusform>The “All items” view lists %n more.</numerusform>
            <numerusform>The “All items” view lists %n more.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>affects %n other item(s)</source>
        <translation>
            <numerusform>affects %n other item</numerusform>
            <numerusform>affects %n other items</numerusform>
        </translation>
    </message>
    <message>
        <source>Affected</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reschedule pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it stays off, reschedule the pods: those with a volume do not move by themselves.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::RuleCatalogue</name>
    <message>
        <source>no control plane machine</source>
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
        <source>a data disk below 1 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a DHCP range that is not inside its network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a gateway that no machine of the network can reach</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>flannel without kube-proxy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn without a data disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>less memory than Talos needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a system disk below 10 GiB</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>groups of one provider that share VMIDs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>pods with IPv6 addresses on machines without them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gateway API without a Gateway, or without a certificate for it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backups without Longhorn or Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid region or zone</source>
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
        <source>a volume that cannot be created, mounted or shared</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>kernel arguments that cannot be applied</source>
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
        <source>a host name that Let’s Encrypt refuses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine without a suitable instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network or address that is not valid in a VPC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network in use that has no bridge on a provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>linkedClone set without a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value that is not a certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value that is not a SHA-256 fingerprint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a pool, storage, bridge or host name that is not valid in Proxmox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value that is not a valid template name or VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a template specified by VMID, with machines on other hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMIDs outside the range that Proxmox allows</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an address that is used twice: by groups, the VIP, the pool, the gateway or the DHCP range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a group that is not connected to a network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an address range that is too small for the group&apos;s machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid age recipient (public key)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid backup target, endpoint, schedule or key store entry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a document that is not a castle, or has an unsupported apiVersion</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application host name that is invalid or cannot be routed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an image reference that is invalid or has no version tag</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application name that cannot be used as its namespace</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a DNS challenge without an API token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a chart name or namespace that is invalid or already in use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a chart with a missing or circular dependency</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid chart repository or chart name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an even number of control planes, which adds no fault tolerance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>control planes that are all on the same host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a key store entry that is reserved for backups or alerts, but used for another purpose</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a data disk name that Talos rejects</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disk encryption without a usable key source</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes API without an endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a virtual IP (VIP) outside the networks of the control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>applications without Flux to deploy them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Git remote without ssh:// or https://</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>two machines with the same hostname</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an ingress controller without a load balancer pool</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an IPv6 subnet that is invalid or too small for the network&apos;s machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes version that this Talos version does not support</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid Kubernetes label</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a registry mirror that is not a valid URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>too little storage for metrics</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a name that is not a valid DNS name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>addresses on a network that is not defined</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a number outside its allowed range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch for control planes that is applied to workers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an IPv6 pod subnet larger than a /48</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a pod subnet that is too small for the number of machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a load balancer pool outside the castle&apos;s networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a cluster with machines both in a cloud and on another provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a host whose provider is not defined</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a service subnet that is too large or too small</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>networks, pod subnets or service subnets that overlap</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid taint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos version whose supported Kubernetes versions are unknown</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value of the wrong type, such as a list instead of a string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>invalid YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an AWS region that this version of Castello does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a PCI or USB device that is not a resource mapping, or too many devices on a VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Proxmox server address that does not start with https://</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos image settings that have no effect when machines are cloned from a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine group&apos;s address range that is not inside its network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a webhook URL for Flux alerts that is not in a key store entry whose name starts with “alerts”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a backup target that is still the example address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application&apos;s secret that names no valid key store entry, or that the cluster cannot decrypt because it has no SOPS key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application that is set to update from a Git branch, but whose image Flux cannot update</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a registry login whose key store entry has an invalid name, or that the cluster cannot decrypt because it has no SOPS key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an application port that differs from the default port of its container image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value that is not valid for its YAML key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos secrets file that is outside the castle&apos;s repository, directly or through a symbolic link</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an e-mail address for Let’s Encrypt that is missing or would be refused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a host name with a Let&apos;s Encrypt staging certificate, which browsers reject</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>credentials for a Helm repository that Flux cannot use, because the cluster has no SOPS key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Helm values that look like secrets in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cluster components that will not be installed, because the castle has no Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a version of the Talos config format (versions.contract) that Castello does not support</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a data disk for Longhorn that has no file system</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes API address that is not the address of the cluster&apos;s only control plane</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Kubernetes API endpoint that is not a valid host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a kernel module, service or Helm chart that needs a Talos extension that is missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a malformed name of a Talos extension</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos extension that Castello does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine group whose networks have no gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid Git branch name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Flux path for the cluster that is not inside the Git repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Git remote that is still the example URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>two machine groups with the same id</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a machine group that is not assigned to any host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a node label that Kubernetes does not allow a worker to set on itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a network that is selected for Longhorn, but cannot carry the traffic between pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>more Longhorn replicas than machines with a data disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a required YAML key that is missing</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle that is set to offline, but still needs internet access</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>settings for a machine that does not exist, such as worker-5 in a group of three</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch file that cannot be read</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch that sets the installer image or kernel arguments, which has no effect</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch that mounts /var/lib/longhorn, although Longhorn uses a data disk instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch with a field that this version of the Talos config format replaces with a separate document</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch that refers to a key store entry whose name does not start with “patch-”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos patch that seems to contain a secret in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a malformed HTTP proxy URL or no-proxy entry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value in the castle file that looks like a secret in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an invalid URL, CA certificate or login for a mirror or another download server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos version that is older than the version of its config format (versions.contract)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle that cannot be exported as an OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an IP address for Traefik that is outside the load balancer pool</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an unknown YAML key in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a version of Talos or a component that has a known bug</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a malformed version number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a component whose version is not set in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a version of Talos or a component that lacks a feature that the castle needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a component version that requires a newer Kubernetes version</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos config version (versions.contract) whose workload isolation must be turned off for Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a VMID range smaller than the group&apos;s number of machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines on several networks that have a gateway, when none of these networks contains the cluster endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a castle that cannot run on AWS, because its Talos version is too old or it uses offline mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a backup server at a loopback address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a Talos extension whose service waits for a missing config or GPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a single one-core machine for Longhorn and Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an HTTP proxy that some connections bypass</source>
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
        <source>De&amp;stroy…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>S&amp;top the run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Resume the unfinished run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Refres&amp;h</source>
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
        <source>Nothing is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A run is in progress</source>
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
        <source>Reset the lab?</source>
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
        <source>Your secrets are stored in one encrypted file. Nobody can recover them without this passphrase.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your secrets are stored in an encrypted file.</source>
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
    <message>
        <source>Shows what changes when the castle is deployed to its cloud provider, and what it costs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a plan, and deploys the castle after you confirm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a plan, and destroys every machine of this castle after you confirm</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stops the run within a second; you can resume it later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plans the remaining steps of an unfinished run, and runs them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Queries the provider for the state of the machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removes all rehearsals from the simulated lab, so that their addresses are free again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle has no unfinished run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The run is already stopping</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab is not running; a rehearsal starts it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All simulated machines in the lab are deleted, including those of other castles. Castle files and real hardware are not touched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 requires a second factor for %2. Enter the six digits from the authenticator app, or a recovery key. The code is not stored.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If you stop the run, everything stays in its current state. Castello offers to resume the run at the next start.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The earlier rehearsal&apos;s simulated machines have the addresses that “%1” needs. Replacing removes every rehearsal from the lab, then deploys. Castle files and real hardware are not touched.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Wait for the run, then close</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cloud porta&amp;bility report…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Replace the rehearsal and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Reset the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Two-factor authentication</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unlock the key file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a passphrase for the encrypted file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unlock the encrypted file</source>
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
Runs after: %2</source>
        <comment>step, steps before it</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>starts after: %1</source>
        <comment>steps that come first</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>starts after: %1 and %n more</source>
        <comment>steps that come first</comment>
        <translation>
            <numerusform>starts after: %1 and %n more</numerusform>
            <numerusform>starts after: %1 and %n more</numerusform>
        </translation>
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
        <source>Reset the la&amp;b…</source>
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
        <source>The simulated lab is now empty. Press Deploy to begin a new rehearsal.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;try the run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open the set-&amp;up checklist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health, &amp;backups and drills</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Choose a si&amp;de…</source>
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
        <source>The last run of %1 did not finish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing has run yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ca&amp;ncel</source>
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
        <source>Stops the run within a second; you can resume it later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Completed steps are kept. Resume checks the current state, shows the remaining steps, and continues after you confirm.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy creates a plan, asks you to confirm it, and then shows the progress of each step here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;sume the run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Re&amp;try the run…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Verifying the result…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 · the steps show lab time, which runs %2× faster</source>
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
        <source>“%1” is saved in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Any castle file can then send this secret to that server. Allow only your own servers.</source>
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
        <source>“%1” is no longer in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Updating the key store…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Imports the secrets of an existing cluster from its secrets.yaml or a control plane config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter both values, separated by a colon: ID:SECRET.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow sending a secret to another server…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The secret is saved in the key store, never in the castle file, and replaces an earlier value.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow sending a secret to another server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow this server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removing a secret cannot be undone. Other castles may use the same key store entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the secret</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Token</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::ServerBox</name>
    <message>
        <source>Ch&amp;eck server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Trust this certificate</source>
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
        <source>SHA-256 fingerprint: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate was issued for %1, not for %2. That is common when a server is reached by IP address.</source>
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
        <source>The name or IP address of any host in the Proxmox cluster, as you enter it in a browser</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Either the certificate was renewed, or a different server responds at this address. Nothing was sent. Trust the certificate only after comparing the fingerprint.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1  Proxmox server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare this fingerprint with the SHA-256 fingerprint that the server itself shows: in its web interface under the host, System, Certificates, View Certificate of pve-ssl.pem; or on the host with “pvenode cert info”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate is signed by %1 and valid until %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Is this your Proxmox server?</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No public CA has signed the server&apos;s certificate, as usual for Proxmox, so it cannot be verified. Nothing secret was sent yet.</source>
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
    <message>
        <source>Select a command and press F2 to record its shortcut.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This key store is used for real providers. The simulated lab stores its secrets separately.</source>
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
        <source>Castello then stores your secrets in one encrypted file instead of the system keychain. You choose its passphrase when the first secret is saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use this file</source>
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
        <source>&amp;Trust the SSH key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the repository at your Git host first; it can be empty. An SSH URL uses your ssh-agent or the keys in ~/.ssh.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For an HTTPS URL, the checklist asks for a token.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use and test this URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare this fingerprint with those that your Git host publishes. The key is added to ~/.ssh/known_hosts, and Flux will trust it too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store secrets in an encrypted file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New or existing file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle needs an SSH URL, because Flux also writes to this repository: it records each new version of the website.</source>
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
        <source>Git repositories</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other secrets</source>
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
        <source>The castle file describes the cluster, and holds no secrets.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The age key decrypts every secret of the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secrets are saved in the key store, never in the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add my age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Publishing the website</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot check the steps that publish the website before the deploy. Afterwards, the Operate view shows what fails.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up the key…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check all steps again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the Hugo files…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ready, with a warning</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reminders, not counted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux needs this key to access the workloads repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last check: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key store holds your tokens and keys.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use an encrypted file…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You can deploy now, but read the warnings below first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything is ready. Deploy shows a review before it creates anything.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory builds the image from which the machines boot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter your values…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upload the image…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Could not check</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux deploys the workloads repository. The infrastructure repository holds the castle&apos;s files, with the secrets encrypted.</source>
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
    <message>
        <source>The checks start when the castle is saved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>application image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>e-mail address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The castle still has %n example value(s): %1.</source>
        <translation>
            <numerusform>The castle still has %n example value: %1.</numerusform>
            <numerusform>The castle still has %n example values: %1.</numerusform>
        </translation>
    </message>
    <message>
        <source>Saved as %1. The steps below save their changes at once.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Sharing</name>
    <message>
        <source>secrets.operators lists none of your age recipients, so you could no longer decrypt the castle&apos;s secrets; add your recipient, or ask one of the remaining operators to do this</source>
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
        <source>also used by %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SidebarRail</name>
    <message>
        <source>Closed sidebar</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the palette and its search</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Opens the palette at “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Outline</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists the items of the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>steps that are ready</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Last check: %1</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::SiteAccess</name>
    <message>
        <source>The castle has no provider yet: connect to %1, in the Castle menu.</source>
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
        <source>%1 (simulated)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lab (simulated)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle is a sample or was never saved. Save it as your own castle, so that it gets its own castle ID.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle cannot be deployed on %1. See Castle ▸ Cloud portability report for the reasons.</source>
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
        <source>Saves an etcd snapshot next to the castle file, encrypted for the cluster&apos;s operators. If etcd is lost, restore the snapshot with the recover command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A backup is in progress</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Sops</name>
    <message>
        <source>the value of the field %1</source>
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
        <source>Deployed on %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cluster may run on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run paused</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines not queried yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try a failure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>0 design problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changing as planned</source>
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
        <source>Wait for Longhorn to read the backup target of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Update the list of volumes of %1</source>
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
    <message>
        <source>Update the OpenTofu project of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reserve the volumes of %1 for their PVCs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the Talos image to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the versions from Git into the castle file of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore volume %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the workloads of %1 for conflicts</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::StepAttempts</name>
    <message>
        <source>waiting for a Proxmox lock held by another operation</source>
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
        <source>There is no Talos contract “%1”; set versions.contract to one of: %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine sent a kubeconfig archive that cannot be read; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine sent an archive that cannot be read; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not support machine configs of version contract %2; change versions.talos or versions.contract.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not support Kubernetes %2; change versions.kubernetes.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TargetSwitch</name>
    <message>
        <source>Deploy to a simulation on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy to real machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy target</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Text</name>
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
        <source>the load balancer in front of the control planes</source>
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
        <source>This castle was written for a newer Castello (%1); update Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This document is a “%1”, not a Castle</source>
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
        <source>the registry of “%1”</source>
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
        <source>“%1” cannot be read; check its permissions</source>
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
        <source>“%1” was changed by another program; open it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be written; check the permissions of its folder</source>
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
        <source>Set %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1</source>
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
        <source>That looks like a secret; secrets never go in a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set %1 of %2 to %3</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename group %1 to %2</source>
        <comment>undo</comment>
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
        <source>Clone VM %1 from template %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is left alone: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is protected: this plan is refused until metadata.protected is false</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>everything on disk %1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a SHA-256 fingerprint; write 32 pairs of hexadecimal digits with colons</source>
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
        <source>VMID %1 is taken, so %2 gets %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos does not run on a processor like %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove “linkedClone”</source>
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
        <source>The castle&apos;s schema cannot be read; install Castello again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The DHCP range is not inside %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not in the load balancer&apos;s pool (components.metallb.pool)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of an application</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the application another name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid host name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give each application its own host name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be the IPv6 subnet of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The gateway %1 is not in the network&apos;s IPv6 subnet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give pods IPv4 addresses only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This remote is an example; enter the address of your own repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a castle</source>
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
        <source>“%1” is not an e-mail address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workers refuse a config with %1; move this patch to the group of the control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>A control plane should have %n core(s) or more</source>
        <translation>
            <numerusform>A control plane should have %n core or more</numerusform>
            <numerusform>A control plane should have %n cores or more</numerusform>
        </translation>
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
        <source>“%1” cannot be the name of a data disk; write up to 34 letters, digits and dashes</source>
        <translation type="unfinished"></translation>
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
        <source>Add host %2 and place %1 there</source>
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
        <source>A key is missing here; write one before the colon</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An alias cannot be a key; write the key itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Merging with “&lt;&lt;” is not supported; write the keys out</source>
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
        <source>This is not valid YAML: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text is larger than 16 MiB; split it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a second document in the text; remove the line “---” and what follows it</source>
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
        <source>none</source>
        <comment>a disk</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>a finding and its remedy</comment>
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
        <source>cancelled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written; check its permissions and the free space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet: %2</source>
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
        <source>Flux manages nothing on this cluster; deploy the castle first</source>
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
        <source>the load balancers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory does not build Talos %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>try again later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot read a file of the workloads repository; correct it, push it, and deploy again</source>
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
        <source>%1 is not in the castle any more; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the address of %1 is not known; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the run finished, but the cluster does not match the castle; see the plan above and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be reached; check the address and this computer&apos;s network</source>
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
    <message>
        <source>%1 shows a certificate that this computer does not trust. If it is your server, set its fingerprint to %2 after comparing it with the one that the server itself shows.</source>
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
    <message>
        <source>The Kubernetes API at %1 does not allow this; fetch a new kubeconfig.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not have this object.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not accept this request.</source>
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
        <source>%1 refused the login; check user name, realm (root@pam, name@pve) and password, and the code if one was asked for.</source>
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
        <source>VM %1 on %2</source>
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
        <source>%1 cannot be written</source>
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
        <source>the storage %1 is not active on %2</source>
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
        <source>the host %1 is not online</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 has no bridge %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 on %2 has no disk</source>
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
        <source>another run of this castle is in progress since %1 (process %2); wait for it, or end it</source>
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
        <source>the system keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos secrets bundle cannot be used: %1: %2; restore the file from Git or a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not a token of the form abcdef.0123456789abcdef</source>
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
        <source>the file has no age recipient; add one with sops updatekeys</source>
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
        <source>%1 has no etcd data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The call to %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 took too long; try again.</source>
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
        <source>error</source>
        <comment>severity of a rule</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>warning</source>
        <comment>severity of a rule</comment>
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
        <source>%1 runs pods: Longhorn replicas on its system disk are lost. A volume with no other replica is lost too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2).</source>
        <comment>file, size</comment>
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
    <message numerus="yes">
        <source>Wrote %1 with %n machine(s).</source>
        <translation>
            <numerusform>Wrote %1 with %n machine.</numerusform>
            <numerusform>Wrote %1 with %n machines.</numerusform>
        </translation>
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
        <source>VM %1 is a clone of VM %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has errors; nothing was done</source>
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
        <source>Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drift</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines</source>
        <translation type="unfinished"></translation>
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
        <source>Flux state</source>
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
        <source>Provider %1</source>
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
        <source>Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>runs on the cluster and keeps it in sync with Git</source>
        <translation type="unfinished"></translation>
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
        <source>Change a running cluster&apos;s address?</source>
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
        <source>Select a machine or a host first</source>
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
        <source>in use by this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  certificate %1
  signed by %2, valid until %3</source>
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
        <source>Open &amp;in Proxmox</source>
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
        <source>Plan again: the new plan says what is still to do.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) remain.</source>
        <translation>
            <numerusform>%n step remain.</numerusform>
            <numerusform>%n steps remain.</numerusform>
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
        <source>Warning: %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab stopped during the run.</source>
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
        <source>the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No changes; a deploy would only wait for machines to be Ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 is not in the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has an encrypted file and no spec.decryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 waits for %2, which is not in the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rename chart %1 to %2</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>chart indexes are read every hour, so that new versions are found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Gateway&apos;s hosts get no certificate: the castle has no cert-manager</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the chart a namespace of its own, or kube-system.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux&apos;s own manifest could not be fetched: %1. Generate again later, or let “flux bootstrap” write %2.</source>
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
        <source>Chart %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>.sourceignore no longer hides Markdown files from a configMapGenerator</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn reserves 10 % of new disks instead of 30 %, and fills disks to 90 %</source>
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
        <source>line %1 of the SOPS file is not YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the talosconfig names no machine; add one with “talosctl config endpoint”</source>
        <translation type="unfinished"></translation>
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
        <source>%1 and %2 more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate has expired: it could not be renewed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) left</source>
        <translation>
            <numerusform>%n day left</numerusform>
            <numerusform>%n days left</numerusform>
        </translation>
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
        <source>Everything is healthy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything has been healthy for %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host has lost its power or its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host is cut off from the other hosts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its host %1 is offline.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot attach volumes on %1.</source>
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
        <source>etcd has %1 of %2 votes and no quorum: the Kubernetes API is down.</source>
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
        <source>The system disk is full of images, logs or files of pods.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn&apos;s disk is full, or fully reserved for replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Every replica has failed, often on a full or broken disk.</source>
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
        <source>%1/s in, %2/s out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a deployed machine; deploy it first</source>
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
        <source>Scale %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordon %1</source>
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
        <source>warning: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching events in the last week.</source>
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
        <source>Done.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>CPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the controller or webhook that the message names.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no log of “%2”; its services are: %3</source>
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
        <source>quorum held</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no quorum for %1</source>
        <translation type="unfinished"></translation>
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
        <source>%1, no quorum</source>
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
        <source>no change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Services: %1.</source>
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
        <source>no disk or volume is deleted</source>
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
        <source>no host name: internal</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Small cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd with two members loses its quorum when one reboots; deploy a third control plane with the old versions first, then upgrade Talos</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: Kubernetes 1.%2 no longer serves %3 as %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade goes one machine at a time, after a snapshot of etcd: %1</source>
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
        <source>Backup target</source>
        <comment>health</comment>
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
        <source>%1 may still write to its volumes: %2. Drain it, or stop its VM first</source>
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
    <message numerus="yes">
        <source>%n volume(s) backed up, and listed in %1</source>
        <translation>
            <numerusform>%n volume backed up, and listed in %1</numerusform>
            <numerusform>%n volumes backed up, and listed in %1</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 %2 is available (versions.%3 is %4).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate in %1 was renewed for a year.</source>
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
        <source>AWS does not accept these keys; check them, and that the region %1 is enabled for the account.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS keys have expired, or this computer&apos;s clock is wrong; log in again, and check the clock.</source>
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
        <source>%1 (%2 vCPUs, %3)</source>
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
        <source>the system extensions could not be installed on %1; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has terminated the new instance %1; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cost: %1</source>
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
        <source>AWS cloud</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Public address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos&apos;s workloadIsolation is off on these machines, because Longhorn needs the host&apos;s iscsid</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not accept the snapshot; run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>discovery is off, so only the machines that the talosconfig names are known; add the others with “talosctl config node”</source>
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
        <source>Longhorn also rebuilds the replicas of detached volumes</source>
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
        <source>No changes to the cluster; a deploy would only update the list of volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was strict-local. It is restored with the data locality best-effort, because Longhorn cannot restore it onto a given machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 uses the backing image %2, which Castello does not back up. The volume can be restored only after that image exists in the new cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 with VLAN %2</source>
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
        <source>The name of a provider or network cannot contain slashes or control characters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn sends backups to %1, but the castle names %2. Deploy the castle first, or set components.backups.target back</source>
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
        <source>the control plane on %1 is not stable, so no other control plane is changed. If a patch caused this, correct or remove it and deploy again</source>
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
        <source>Longhorn does not release %1, because these volumes have no other healthy replica, or one on a missing machine: %2. Attach them so that they are rebuilt, and deploy again</source>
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
        <source>stores an uploaded file</source>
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
        <source>The workers still cache objects that are newer than the snapshot. After the deploy, restart them one at a time:</source>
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
        <source>%1 is set in both env and secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 looks like a secret, and env is stored in Git in plaintext</source>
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
        <source>The memory limit is below the request of %1</source>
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
        <source>Key store entries such as “%1” are reserved for backups, alerts and applications</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the application %1 needs a secret, and %2 has no “%3”; %4</source>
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
        <source>name the file to write with --out, for example --out cluster.svg</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote the diagram of %1 to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Note or frame</source>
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
        <source>Resume Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the control planes back. Recover etcd only if they are lost for good</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No machine, workload or pod is called “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has a new volume, and its backup was not restored. To keep the new volume, remove the PVC from %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A comma or the closing “%1” of this bracket is missing before line %2, column %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every control plane is lost, but %1 still belongs to the old cluster and may hold its data. This computer has no etcd snapshot of that cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux&apos;s Git source is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a Kubernetes node</source>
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
        <source>the age identity of %1, which the cluster needs to read encrypted workloads, is not in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets in %1 may belong to another castle, so they are not encrypted for the operators of this one. If you did not write this castle, do not trust it</source>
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
        <source>To list the backups that you can restore, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the running lab is from an earlier version; stop it with “castello lab stop”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To create the missing control planes and wait for the cluster, run</source>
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
        <source>Unknown</source>
        <comment>impact</comment>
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
        <source>Castello does not change your DNS records or port forwarding.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot tell what these Helm charts expose: %1.</source>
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
        <source>%1 holds no private key. Delete the file, and create the key again.</source>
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
        <source>%1 accepts the credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 accepts the credentials, and the preflight checks pass.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle&apos;s secrets are not encrypted for your key.</source>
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
        <source>Apply</source>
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
        <source>There is no deploy from this computer to compare with.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changed by the last edit</source>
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
        <source>AWS credentials for %1</source>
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
        <source>Talos images…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists, deletes and uploads the Talos images on the Proxmox VE hosts</source>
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
        <source>These files were changed by hand and were not replaced: %1.</source>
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
        <source>Name of the key store entry</source>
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
        <source>%1 can only migrate between the hosts of the provider %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 migrates to %2 while it is off</source>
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
        <source>VM %1 did not arrive on %2; see its tasks and HA rules in Proxmox, and migrate again</source>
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
        <source>The castle has no machine “%1”; its machines are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has other changes that are not deployed; nothing was done</source>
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
        <source>Only the hosts of Ingresses are checked before %1 is destroyed. HTTPRoutes, IngressRoutes and wildcard hosts are not checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To remove the whole cluster, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These resources exist in %1, and cost %2: %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The profile needs an MFA code, which Castello cannot ask for. Enter it in a terminal, and the AWS CLI keeps the session: %1</source>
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
        <source>AWS is verifying this account&apos;s first launch in %1. Wait for its e-mail, which can take up to four hours, then deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The free plan of this AWS account does not include this instance type. Upgrade to the paid plan in the Billing console, or set the group&apos;s instanceType to t3.small or m7i-flex.large.</source>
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
        <source>The registry refuses the login for %1, or the image does not exist yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image %1 is private, or does not exist yet.</source>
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
        <source>Somebody suspended Flux&apos;s image automation.</source>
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
        <source>Let’s Encrypt issues no certificate for %1, because it is not in a public domain; use a name in a domain that you own</source>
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
        <source>DNS record</source>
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
        <source>Image: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the network address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the virtual IP (VIP)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the address range of “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a machine of this group; its machines are %2-1, %2-2 and so on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid apiVersion for a castle file; use castello/v1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allowed here: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” must be a string, but YAML reads %2 as another type; put the value in quotes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a single value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid value for “%2”; use one of: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disk encryption key server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a UUID; castello new generates one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid host; use the form provider/host, for example home/%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This patch is not valid YAML: line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A patch must be a fragment of a Talos machine config, for example {machine: {sysctls: {vm.max_map_count: &quot;262144&quot;}}}</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore the missing file or folder, or remove the reference to it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: a file is not valid YAML</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set spec.decryption to the provider sops and the Secret that holds the key, or start kustomize-controller with --sops-age-secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 before %3, which provides its CRD, can be installed; on a new cluster, reconciliation stops here unless something else installs the CRDs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 while the webhook of %3 may not be ready yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 while %3 may not have installed its CRD yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 becomes Ready before its HelmRelease does; set “wait: true” on that Kustomization.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies %2 without waiting for %3, which provides its CRD; on a new cluster, reconciliation fails until it is retried</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore the dependency, or remove it from dependsOn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Circular dependency: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove one dependsOn entry. With “wait: true”, a Kustomization also waits for the Kustomizations that it applies.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a file; specify a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no file “%1”; check the name, or create a castle with castello new</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” could not be read completely</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is larger than 4 MiB, the limit for a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a text file; open a castle file (*.castle.yaml)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not encoded in UTF-8; save it as UTF-8</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The text has changed since the edit “%1”, so that edit cannot be applied</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no folder “%1”; create it, or save elsewhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” was not saved, and the file is unchanged; check the free disk space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be changed without affecting other values; edit the YAML by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” already exists; choose another name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter pairs in the form name=value, name=value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not valid here. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not valid here. Use a value such as %2.</source>
        <comment>value, examples</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The YAML has errors and cannot be read; correct it in the text view first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The patch file “%1” is missing or cannot be read; its path is relative to the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is larger than 1 MiB, the limit for a patch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not valid YAML: line %2: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a fragment of a Talos machine config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the castle first: the path “%1” is relative to the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1 of “%2” seems to contain a secret in plaintext; remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 points outside %2, directly or through a symbolic link, so Castello does not use it. Keep the file in that folder. If you did not write this castle, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot edit individual values in this YAML; edit it by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The YAML is nested too deeply</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The network “%1” has no free addresses for %n more machine(s); enlarge it, or free addresses that other items use</source>
        <translation>
            <numerusform>The network “%1” has no free addresses for %n more machine; enlarge it, or free addresses that other items use</numerusform>
            <numerusform>The network “%1” has no free addresses for %n more machines; enlarge it, or free addresses that other items use</numerusform>
        </translation>
    </message>
    <message>
        <source>The name “%1” would change the order of a group&apos;s networks, and therefore the MAC addresses of its machines; choose a name that keeps the alphabetical order</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid name; use lowercase letters, digits and dashes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This item cannot be renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>manifests get comments that tell editors which schema to use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 configures Renovate, if you choose to use it; versions that Renovate updates are copied into the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>your own apps now wait only for storage and ingress, and Flux no longer prunes their PVCs, namespaces and CRDs: delete those with kubectl</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn now runs its checks before an upgrade</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>new backups are labelled with the castle ID, so that a restore does not use the backups of another castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s pods are restarted: Traefik now redirects to HTTPS only if cert-manager is installed, and the redirect is permanent only with production certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cert-manager&apos;s pods are restarted: cert-manager now checks DNS challenges with public resolvers instead of your router</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cilium&apos;s agents are restarted once: they get the SYSLOG capability (also in the control planes&apos; configs) and a chart source that avoids this restart on new clusters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu&apos;s Talos provider 0.11 supports machine configs only up to contract v1.13, but this castle uses %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot generate an OpenTofu project for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Degraded volumes that may lose their last healthy replica: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workloads with no pod until one starts on another node: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Workloads with fewer replicas: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not know which pods are affected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No application pod is affected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the cluster is lost, the next deploy creates this PVC empty.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>At %1, Let’s Encrypt reached a server that is not this cluster. cert-manager waits at least an hour before the next attempt.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Addresses: all %n machine(s) kept their static addresses. With new DHCP leases, the etcd members would have lost contact with each other.</source>
        <translation>
            <numerusform>Addresses: the machine kept its static address. With new DHCP leases, the etcd members would have lost contact with each other.</numerusform>
            <numerusform>Addresses: all %n machines kept their static addresses. With new DHCP leases, the etcd members would have lost contact with each other.</numerusform>
        </translation>
    </message>
    <message>
        <source>Addresses: these machines depend on DHCP, or did not keep their address: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, unavailable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This Flux resource does not apply changes from Git; running workloads stay up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconciliation was suspended.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot reconcile this resource.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the certificate&apos;s DNS names point to the cluster, or that the DNS token is valid; the certificate&apos;s events show what was refused.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browsers and other clients reject HTTPS connections to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate&apos;s renewal is more than a day overdue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate has not been issued.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PVC</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Image updates</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This castle is not deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The resource is not becoming ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The resource is not running, or is only partly running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The provider&apos;s server has lost power or its network connection, or is unreachable from this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the server is on, and that this computer is connected to its network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The provider&apos;s server responds, but does not list its hosts and VMs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The status of its hosts and VMs is unknown, and nothing can be deployed on this provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Power on the host, or check its cables; the VMs start with the host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore the network connection between the hosts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not running correctly.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the service&apos;s log for the cause; the kernel log shows what the service is waiting for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the host back online.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s VM was deleted, or no longer has the castle&apos;s ownership tags.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the plan: a deploy recreates the VM, or reports why it cannot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Neither the machine nor its provider responds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is running, but Talos does not respond: it is still booting, is hung, or has lost its network connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The kubelet cannot reach the Kubernetes API, or the pod network is not up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the kubelet&apos;s log for the cause; if the machine has just started, wait a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Limit the pods that use the most memory, or give the machine&apos;s group more memory. This command lists the pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The kubelet evicts pods, and no new pods are scheduled on this node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node is Ready in Kubernetes, but its Talos API is unreachable from this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow this computer to reach port 50000 of the machine; if the machine has just hung, open its console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot show the machine&apos;s services and logs, or change its config.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos is running, but Kubernetes has no node with this name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the machine has just started, wait. Otherwise check the kubelet&apos;s log for the cause; a restart registers the node again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node was cordoned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon the node when its maintenance is finished.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing runs on this machine; see its host&apos;s status for the consequences.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods on other nodes cannot use its volumes until the machine is up again or is marked out of service.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This member does not count toward etcd&apos;s quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not respond on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the control planes are on and are reachable from this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot determine whether etcd has quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API fails to list one kind of object.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No API server is running, or none is reachable from this computer through the API endpoint.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the log of kube-apiserver on a control plane for the cause.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has %1 of %2 votes: quorum holds, but is lost if one more member fails.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the image name, and that the cluster can reach the registry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store a token with read access to the image as the secret “%1”, then deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux is not allowed to push the new version: the deploy key is read-only, or the branch is protected.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete snapshots or VMs from the storage, or enlarge it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If thin-provisioned storage fills up, every VM on it stalls.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Increase systemDisk of the machine&apos;s group and deploy, or find the pods that fill the disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the disk: it is not mounted, or it has been replaced.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the VM has its data disk; the kernel log shows whether the disk was mounted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The replicas on this disk are unavailable.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete snapshots or volumes, or enlarge the data disk of the machine&apos;s group and deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No new replicas are placed on this disk, and existing replicas may fail as they grow.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replicas are stored on machines that are down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Salvage a replica in the Longhorn UI, or restore a backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Too few machines have free space for the volume&apos;s replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a worker with a data disk, or reduce the number of replicas.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A replica has failed, and Longhorn is rebuilding it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not restart any machine until the volume is healthy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volume has no redundancy: if the last replica fails, the data is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check that the backup target is running and allows access from the machines; if its keys have changed, deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No volumes are backed up, and Castello refuses to destroy the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Increase the storage request of the PVC, or delete data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>last snapshot: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An etcd snapshot is scheduled every %1, but is overdue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recovering etcd would lose all changes since the last snapshot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pods are running, but do not respond on port %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload was scaled to 0.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No replica is ready: the workload is unavailable.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload has restarted several times, and is available between restarts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The rollout is stuck; the old replicas are still available.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 replicas are available.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” matches several workloads; specify one of these: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No container of %1 is running; check its health status for the cause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would have to be recreated, but etcd does not respond, so Castello cannot check which data would be lost; start the control planes first, or destroy the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the address %2 in its VM&apos;s settings and %3 in the castle file, and responds at neither; check that the machine is running, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>after this change, Castello could not tell the data disks of %1 apart; change or add one disk at a time, give each disk a different size, and deploy after each change. First detach any disk that was added by hand</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the role of %1 cannot change while it is deployed. Restore the old role, and add a new group with the other role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would have to be recreated, but it is the only control plane, so the cluster would be lost. Deploy a second control plane first, or destroy the cluster and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 have to be recreated one at a time, but the Kubernetes API does not respond; bring the cluster up first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs the address %2, which %3 still uses; deploy the address changes first, then add the new machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would swap addresses with each other; move them to unused addresses first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API is unavailable while %1 restarts; it stays available only with three or more control planes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no VM that is known to belong to this castle and has the address set in the castle file; review the plan and deploy first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd does not respond, so control plane %1 cannot be removed from it; start the control planes first, or destroy the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the last member of etcd: without it the cluster is lost. Keep it and deploy so that other control planes join etcd, then remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>without control plane %1, only %2 of %3 etcd members would respond, which is not a quorum; start the other control planes first, or destroy the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the etcd member %1 no longer has a machine and is removed from etcd, where it would count as a failed member</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>too few etcd members respond for a quorum, and %1 has the cluster&apos;s data, so no new cluster is bootstrapped. If the other control planes still exist, start them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>files in Git change so that Longhorn and Cilium stay installed if somebody deletes their entries from Git: from now on only a Castello plan removes them. Nothing restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control planes&apos; configs change so that their Cilium installer never removes a Cilium installation that has already run. Nothing restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 changed from %2 to %3 in the workloads repository; the new version is copied into the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was changed both in the workloads repository (to %2) and in the castle file (to %3); the version in the castle file is used</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines that store data get the label %1, and Longhorn no longer creates disks on other machines. Existing Longhorn disks stay in use, and nothing restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is protected, and removing components.longhorn would delete every Longhorn volume; restore components.longhorn, or set metadata.protected to false</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the castle&apos;s list of operators has changed, so its secrets are re-encrypted for %n operator(s). Removed operators still know the secrets, and can read them in the Git history</source>
        <translation>
            <numerusform>the castle&apos;s list of operators has changed, so its secrets are re-encrypted for %n operator. Removed operators still know the secrets, and can read them in the Git history</numerusform>
            <numerusform>the castle&apos;s list of operators has changed, so its secrets are re-encrypted for %n operators. Removed operators still know the secrets, and can read them in the Git history</numerusform>
        </translation>
    </message>
    <message>
        <source>Longhorn was removed from the castle: it is uninstalled, and its volumes are lost: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these files in the workloads repository have manual edits that conflict with Castello&apos;s changes, so they are left unchanged: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with “cni: none”, the deploy stops when it needs the pod network, unless a patch installs a CNI; with “cni: cilium”, Castello installs the CNI</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>after %1 migrates, the host %2 runs %3 of %4 etcd members; the cluster loses its quorum if that host fails</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>after %1 migrates, the host %2 holds all replicas of these volumes: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot migrate machines; add a machine at the new location and remove the old machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be live-migrated, because %2. It is shut down until the migration to %3 has finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is live-migrated to %2 and keeps running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another VM with the same name could not be read, and may be the same machine; check that the other VM&apos;s host responds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 has the same SMBIOS UUID, which happens when a backup is restored; delete one of the two VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has no control plane; add at least one, or destroy the cluster to remove everything</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 could not be read and may be the machine %3, which would then be created twice; check that its host responds, and try again. If the host is permanently lost, remove its machines from the castle (absent: true)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 may be the machine %2, but Castello cannot confirm that it belongs to this castle, so neither is changed; resolve the problem reported for this VM, or remove the VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the name %1 is already used by a machine that was created before its group was renamed; rename the group of the new machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster is deployed on this cloud as %1, a name based on the provider&apos;s previous key; rename providers.%2 back to “%3”, or destroy the cluster under that key first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMs with this castle ID belong to a castle named “%1”, but the castle file says “%2”; restore the old name, or give this castle its own ID (metadata.id)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is locked by its host (%2); operations on it fail until the lock is released</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 does not belong to this castle and is kept</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is on %2, but the castle file specifies %3; it stays where it is until you migrate it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines of the group %1 keep the names that they were created with: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>resources deleted from Git are pruned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux applies the changes in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the OpenTofu project is updated</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) with only an older backup</source>
        <translation>
            <numerusform>%n volume with only an older backup</numerusform>
            <numerusform>%n volumes with only an older backup</numerusform>
        </translation>
    </message>
    <message>
        <source>a chart that is removed may delete its PVCs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond, so it is removed without being drained</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes node %1 no longer has a machine and is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 loses its last replica, which is on %2. The replica cannot be copied, because that machine does not respond, no other machine has a Longhorn disk, or the volume is strict-local</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello could not query Longhorn for the volumes that have replicas on these machines. The deploy checks again, and stops before it would destroy a volume&apos;s last replica</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this plan destroys machines that OpenTofu created and that are not in the castle: %1. To keep them, set the same machine count in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>OpenTofu created %1; the changes that this plan makes to those machines will appear in the next OpenTofu plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was adopted, so Castello does not change its machine config. Upgrade with “talosctl upgrade-k8s --to %3”, one minor version at a time, or set versions.kubernetes to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a patch of %1 pins a Kubernetes image, which would not be upgraded to %3; remove the image from the patch, or set versions.kubernetes to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 would be created with Talos %2, which does not support the cluster&apos;s Kubernetes %3; add the machine and upgrade in two separate deploys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine responds and the machine configs have changed, so Castello cannot determine which Kubernetes version to install on %1; start the VMs, or deploy without the new machine first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no upgrade path from Talos %1 with Kubernetes %2 to the versions in the castle file; choose Talos and Kubernetes versions that are compatible</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 rebooted into Talos %3 after %2 was installed, so the upgrade stops. To end this upgrade, set the castle&apos;s versions to Talos %3 and Kubernetes %4 and deploy; to try again, raise the versions afterwards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; the object is kept, but clients that write it must use %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads use APIs that were removed in the castle&apos;s Kubernetes version; update the workloads, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with only one control plane, the Kubernetes API is unavailable while that machine is upgraded</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may have Talos %2 installed, and would start that version at its next reboot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which cannot read configs of contract %3; deploy the new versions.talos with the old versions.contract first, then raise versions.contract</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Kubernetes %2, but the castle file specifies the older %3, and a cluster cannot be downgraded; set versions.kubernetes to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 is running and cannot be downgraded to %3, which was set in the workloads repository and overrides %4; revert that change in the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 is running and cannot be downgraded to %3; set %4 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 is running and must be upgraded one minor version at a time: %3. Set versions.%4 to each version in turn (or its newest patch release), and deploy each time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn %1 no longer has the v1beta1 API, and the upgrade would fail on CRDs that still use it (longhorn/longhorn#12812). First migrate their stored versions to v1beta2, as described in the Important Notes of Longhorn 1.10, and set spec.conversion of each CRD to {strategy: None}; then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the running cluster has a different CNI, or different pod and service subnets, than the castle file (cluster.cni, cluster.dualStack and the subnets under cluster), and these cannot be changed; restore the old values, or destroy the cluster and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the current disk encryption of %1 does not match cluster.diskEncryption, so the machine could not read its disks after the next boot; restore the old value, or destroy the cluster and deploy it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Secure Boot cannot be turned on or off for %1, which already exists. Restore the old value, and add a new group with the other value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>from their next boot, the machines request their disk encryption keys from %1; that server must be able to provide their existing keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these machines run a Talos version other than %1, and this plan does not upgrade them: %2. “%3” upgrades the first of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster&apos;s volumes could not be listed now; the deploy checks again, restores only the missing volumes, and never overwrites an existing volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster does not respond, so no final backup can be taken</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the final backup is refused: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target; unless this is fixed, the final backup will fail</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has smaller or fewer disks than the castle specifies, and Castello cannot change disks on AWS. Restore the previous values. To get the new disks, add a group with the new values, then remove the old group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an %2 instance and cannot change to the type %3. Restore a type with the previous architecture. To change the architecture, add a group with the new instanceType, then remove the old group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster is deployed in the zones %1, and the zones of its VPC cannot be changed. Restore those zones, or destroy the cluster first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer no longer exists, and the machines use its DNS name as the cluster endpoint. Destroy the cluster with --without-data, then redeploy it from its latest backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on AWS, the cluster costs %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>encrypted gp3 volumes, with a system disk of at least %1; they are deleted with their instance</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every container image must be built for arm64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Talos and Kubernetes APIs are open to the internet, protected by certificates; list your networks to restrict access</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not know the region %1; check the name, because a rehearsal accepts any region</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello does not know the region %1; did you mean %2? A rehearsal accepts any region</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid region; use a name such as eu-central-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VPC cannot use %1; use an IPv4 network from /16 to /%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On AWS, Castello supports only IPv4; turn off dualStack</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS reserves %1; start the addresses at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello chooses an instance type automatically only up to 8 cores and 32GiB; set instanceType for %1, for example m7i.4xlarge</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid instance type; use a name such as t3.large</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has too little memory for Talos; use a larger instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On AWS, machines find each other through the Talos discovery service; turn off the offline setting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>about $%1 an hour, $%2 a month, excluding traffic (on-demand prices in us-east-1, July 2026; Europe costs about 15% more)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is deployed on “%1” (%2), where it costs %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no provider “%1”; known providers: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no group uses a host of provider “%1”; add its hosts to the hosts key of the groups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid Proxmox server address; use a URL such as https://192.168.1.10:8006</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a certificate; use the contents of /etc/pve/pve-root-ca.pem on the server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Network “%1” is used by group “%2”, but this provider has no bridge for it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid provider name; use letters, digits and hyphens</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the disk %2 (%3), which is not in the castle file; the disk is kept</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has the unused disk %2, which takes up space until you remove it under Hardware in Proxmox, or the machine is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disks cannot shrink, so these stay larger than the castle specifies: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these machines are managed by Proxmox HA, so Castello stops and starts them through the HA manager: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machines are cloned from a template, so “%1” has no effect; remove either that setting or the template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid template name; enter the template&apos;s name or VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The template with VMID %1 exists on only one host, but there are machines on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a clone is created on the host of its template. Create a template with the same name on each of these hosts, and refer to it by name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox allows VMIDs from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Group “%1” also uses VMID %2; use ranges that do not overlap</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The gateway %1 is not a usable address in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the address of your router in this network, or correct the network&apos;s CIDR.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the range that your router assigns in this network, or omit the range if the network has no DHCP server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The group “%1” is not connected to a network; give it an address range in one of the networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no network “%1”; the castle&apos;s networks are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is used by both %2 and %3; an address can be used only once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API has no address yet; set a virtual IP (vip)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual IP %1 is not in any of the castle&apos;s networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The virtual IP is in the network “%1”, where the group %2 has no network interface; use an address in one of that group&apos;s networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The endpoint address must be the address of the only control plane; with several control planes, use vip instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The group “%1” is on several networks that have a gateway (%2); keep the gateway only on the network that the machines should use to reach each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use free addresses in one of the castle&apos;s networks. Machines, DHCP and other devices must not use them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid image reference</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Specify the registry, name and tag, for example ghcr.io/tazlab/blog:1.4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” has no version tag, so the next deploy may pull a different image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a version tag, for example %1:1.4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The branch name “%1” cannot be used in an image tag</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a branch whose name has only letters, digits, dots and dashes, such as main.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot push image updates to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use an ssh:// URL for gitops.workloads.remote, so that the cluster gets a deploy key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The namespace “%1” is already in use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be served, because the castle has no ingress controller</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add components.traefik, and set components.metallb.pool to free addresses in one of the networks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No load balancer assigns an address to the ingress controller, so it would wait for one indefinitely</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set components.metallb.pool to free addresses in one of the networks, or set components.traefik.tunnel if traffic arrives through a tunnel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Gateway API gets its CRDs but no Gateway, because the castle has no ingress controller</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik redirects to HTTPS, but the Gateway has no HTTPS listener; add the host names of your routes to components.gatewayApi.hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt issues a certificate for %1 only with a DNS challenge; list each host name, or set components.certManager.challenge</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Browsers will show a warning for %1: its certificate comes from the Let&apos;s Encrypt staging environment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use Let&apos;s Encrypt production</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The components will not be installed, because the castle has no Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Applications are deployed by Flux, but the castle has no Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backups need Longhorn, which Flux installs; add both, or remove the backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid backup target; use nfs://SERVER:/FOLDER, or s3://BUCKET@REGION/FOLDER/ with the trailing slash</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This address belongs to the cluster itself, so the backups would be destroyed with the cluster; use a server outside the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only an S3 target can have an endpoint; use a URL such as https://s3.lan:3900, or remove the endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid cron schedule; give the minute, hour, day, month and weekday as numbers, such as “0 3 * * *”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is the name of a built-in component; use that component, or give the chart another name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid chart URL; use the https:// URL of the Helm repository, or the oci:// URL of the chart itself, without credentials</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid chart name; use the name without its repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid version; use the form %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has no component or chart “%1” to wait for; choose from: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 depends on charts that wait for each other in a cycle; remove one of the “after” entries</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These values look like secrets, and would be stored in Git in plaintext: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is too little storage for Prometheus; use 1GiB or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The network&apos;s main CIDR must be IPv4, and its IPv6 subnet must be a /64 or larger, for example fd00:1::/64.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use your router&apos;s address in that subnet, or omit the gateway if the router advertises itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cluster.%1 must be an IPv4 subnet, and cluster.%1Ipv6 an IPv6 subnet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dual stack gives pods IPv6 addresses, but the machines of “%1” have no IPv6 address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set networks.%1.ipv6 to an IPv6 subnet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This remote URL contains a password or token in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot use this remote; use an ssh:// or https:// URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux needs the remote as a URL: use %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a folder inside the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a path relative to the repository root, such as clusters/home.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a valid age recipient (public key); paste a complete recipient (age1…, age1pq1…), or an SSH public key (ssh-ed25519 …, ssh-rsa …) without commas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a group: the hostnames of its machines are derived from this name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use an address at which Let’s Encrypt can contact you.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The DNS challenge needs an API token for your DNS provider, and none is set</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store a token that can edit the zone with “castello secret set NAME”, and enter that name here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1=%2” is not a valid Kubernetes label</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes does not allow a worker to set the label “%1” on itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Labels under kubernetes.io are reserved; use your own domain. If one label is rejected, the machine gets no labels at all.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is too large or too small for the service subnet; use a prefix length from /%2 to /%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pod subnet %1 is too large for Kubernetes to divide among the machines; use a /%2 or a smaller subnet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The pod subnet %1 has room for %2 machines, but the castle has %3; use a larger subnet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Services need kube-proxy to reach their pods, because flannel does not replace it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1=%2” is not a valid taint; use the form %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid registry URL; use a URL such as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of memory is too little for Talos; use at least %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A system disk of %1 is too small for Talos; use at least %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The castle has %n host(s). If the control planes are spread over several hosts, etcd can tolerate the loss of one host.</source>
        <translation>
            <numerusform>The castle has %n host. If the control planes are spread over several hosts, etcd can tolerate the loss of one host.</numerusform>
            <numerusform>The castle has %n hosts. If the control planes are spread over several hosts, etcd can tolerate the loss of one host.</numerusform>
        </translation>
    </message>
    <message>
        <source>The group “%1” has no host; add one, for example [home/%2]</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A data disk of %1 is too small; use at least %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid source of disk encryption keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use %1, so that each machine derives the key from its own UUID, or the URL of a key server, such as %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>There is no machine %1: the group “%2” has %n machine(s)</source>
        <translation>
            <numerusform>There is no machine %1: the group “%2” has %n machine</numerusform>
            <numerusform>There is no machine %1: the group “%2” has %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>Talos rejects the field %1 together with the document %2, which replaces that field</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This patch mounts /var/lib/longhorn, which is on the system disk, but Castello configures Longhorn to use /var/mnt/longhorn; remove the mount unless it still holds volume replicas</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This proxy applies to the machines, but not to Flux; set cluster.proxy instead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This value is not valid here; use a value such as %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not use TLS; use https://, or remove its CA certificate from sources.authorities</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is not a certificate; paste the PEM certificate of the CA that signed the server&apos;s certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle is set to offline, but still needs internet access; set %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt needs internet access, but the castle is set to offline; remove this component</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Either all machines of a cluster run on “%1”, or none of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 %2 requires Kubernetes v1.%3 or later; raise versions.kubernetes, or use an older version of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a newer Talos version, or set versions.contract to match this Talos version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 is not supported; Castello supports v1.%2 to v1.%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 supports Kubernetes v1.%2 to v1.%3, not %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>line %1: %2. Correct the line, or restore the file from Git; without this file, volumes start empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This quote is never closed; add the closing quote at the end of the string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line is a Markdown code fence; remove it and the closing fence</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is a no-break space, often copied from web pages; YAML needs an ordinary space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This line is indented with a tab; YAML needs spaces</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The path “%1” does not exist in the document</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A value cannot start with this character</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This alias is inside the value that it refers to; replace the alias with an explicit value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>YAML does not read the key “%1” as a string; put it in quotes: &quot;%1&quot;</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A list or a mapping cannot be a key; use a string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key “%1” appears twice here; remove one of them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The aliases expand to too many values; use fewer aliases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The YAML text is empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is deployed in %2, where it costs %3, but the castle file and its credentials now point to %4. %5 If that cluster no longer exists, delete %6</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the generated file %1 is not valid YAML. This is a bug in Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; check its permissions and the free disk space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has been changing this cluster since %2</source>
        <comment>person and computer, time</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; wait until that run has finished. If that computer is no longer running, its lock expires at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the cluster to respond</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot pull %2 and keeps its current version. Check that the release exists, that the machine can reach the registry and that its disk has free space, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a complete etcd snapshot; choose another file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there are no secrets at %1; the first deploy creates them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not a healthy voting member of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane could provide an etcd snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If more than half of the control planes are permanently lost, recover etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>every control plane is lost, but this cluster has an etcd snapshot from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For a new, empty cluster, destroy this one and deploy again. To restore the snapshot, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a snapshot, copy the data that you need from the workers&apos; disks, then destroy the cluster and deploy it again. If you have a snapshot, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is already bootstrapped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an etcd recovery was started and is not finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for etcd to reach quorum; %1 has etcd data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to report whether it has etcd data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to report whether it belongs to an earlier cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for time to be synced and the container runtime to be healthy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is starting on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to become a voting member of etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has outdated etcd data: it was offline while etcd was recovered, and is no longer a member. To recreate the machine, set absent: true for it in the castle file and deploy, then remove that setting and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to leave etcd</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no other control plane responds; nothing was removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for etcd to be healthy on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>downloading an etcd snapshot from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd snapshot saved to %1 (%2)</source>
        <comment>file, size</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another process is writing %1; wait until it has finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot write to the folder %1; check who owns it, its permissions and whether its disk is mounted read-only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be written completely, and the partial file was removed; free up space on that disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no secrets yet: the first deploy creates them</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no cluster yet: the first deploy creates it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines of this cluster exist, but its secrets file %1 is missing. Restore the file from Git: the machines cannot be accessed without it, and new secrets would create a second cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the OpenTofu file %1 was edited: %2. Use the same values in both, or Castello and OpenTofu will undo each other&apos;s changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the OpenTofu project was not updated in Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these files of the OpenTofu project were edited outside Castello, so they are not overwritten: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>alerts need a webhook URL, but %1 has no entry “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is not a webhook URL; store the URL (https://…) in it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let&apos;s Encrypt has rate-limited %1 because too many certificates were requested recently. For tests, set components.certManager.issuer to staging. Otherwise the request is retried after the time that Let&apos;s Encrypt specifies</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the certificate of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet. It is issued when the challenge record is visible in your DNS, which can take a few minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no certificate yet. It is issued when the host name points to the ingress and port 80 is reachable too</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux deletes the PVCs of your own applications, with their data, when their manifests are removed from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not set</source>
        <comment>a value that is not there</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 differs from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2 in the cluster and %3 in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is missing from the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is rejected by the Kubernetes API: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kustomization does not read the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux has no Kustomization “%1”; use one of these: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository is private, and the cluster has no credentials for it over https://. Set gitops.workloads.remote to an ssh:// URL and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Flux to read the repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Flux to read the repository: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for you to add this deploy key to the repository, with write access: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for you to add this deploy key to the repository, with read-only access: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux found an encrypted file, but its Kustomization has no spec.decryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In your own Kustomizations, set spec.decryption to the provider sops and the Secret sops-age. For the Kustomizations that Castello generates, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux cannot decrypt a file in the workloads repository: it was not encrypted for the cluster&apos;s key. Encrypt it for secrets.cluster as well, push it, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 depends on %2, which was removed from the workloads repository; restore it, or remove it from dependsOn in that repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Flux to start reconciling</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is up to date</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>pushing the changes to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>loading the Flux manifests</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to accept %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux %1 is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux is at revision %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Flux is at revision %1; %n certificate(s) restored from the previous cluster</source>
        <translation>
            <numerusform>Flux is at revision %1; %n certificate restored from the previous cluster</numerusform>
            <numerusform>Flux is at revision %1; %n certificates restored from the previous cluster</numerusform>
        </translation>
    </message>
    <message>
        <source>reading the certificates from the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>pushing the castle&apos;s files to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the certificates of this cluster may not have been saved, so the next cluster has to request new ones: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no certificates to save</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n certificate(s) saved</source>
        <translation>
            <numerusform>%n certificate saved</numerusform>
            <numerusform>%n certificates saved</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting for Flux to stop managing %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository still includes Longhorn, in lines that were edited outside Castello. Remove %1 from the repository and deploy again. Nothing was removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to be uninstalled: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to be uninstalled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no response</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>events and usage data cannot be saved in %1; free up disk space, or make the folder writable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no pods, so it has no log; check its events for the cause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets file %1 is missing, and the machines cannot be accessed without it; restore the file from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 declares no port; specify the port that it listens on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>port %1 of this computer cannot be used; choose another port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to run with the current config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for kube-apiserver on %1 to stay ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is running, but its host %2 is cut off from the other hosts; restore the connection between the hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to pull %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the system extensions to be installed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to finish rebooting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the deploy timed out %1; check the machine&apos;s console, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to respond</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has joined the cluster and needs a pod network, but Castello installs none with “cni: none”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Install your CNI, then deploy again. To get access to the cluster, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for a control plane to provide the kubeconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Kubernetes API to be ready at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Kubernetes node to be Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to report its state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Kubernetes node to be deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for pods to be evicted (%1 left)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting until %1 can be evicted: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another machine responds at %1: its SMBIOS UUID is %2, not %3. Free the address, then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no network interface with the planned MAC address %2; destroy the machine and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for all services of the machine to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Talos to reach the stage “running”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the iSCSI service to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the volume %1 to be ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets for %1 are missing; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is in maintenance mode again: its installation failed, or it was restarted in the meantime. Check that it can pull its installer image, and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another machine responds at the address of %1; nothing was sent to it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is no longer waiting for its config; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to validate the config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to accept the config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond with the cluster&apos;s certificate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Talos to boot from disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Talos API to respond with the cluster&apos;s certificate; last error: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already exists as VM %2; remove that VM first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 does not exist or is not visible to Castello; %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no PVC has a volume; deploy the application first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API of %1 does not respond, so no backup was made</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 reports that the VM is running or locked</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot confirm that the machine is off: a host that has only lost its network does not respond either. If the machine is still running, two machines will write to the same volumes and destroy their data. Continue only if you have verified that %1 is powered off.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik responds at %1, and these hosts have ready pods: %2. No request was sent to them, because this computer does not trust their certificates.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no machines. %2 will be deployed, and the remaining resources of %1 will be destroyed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 will be backed up and powered off. Its applications are unavailable until %2 has restored the data. The old cluster is destroyed once the applications are healthy and their ingress is reachable on the new cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 will be powered off without a final backup, and destroyed once the applications are healthy on %2. No volumes are transferred. Only their earlier backups are kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a Deployment or StatefulSet, so it cannot be scaled</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a Deployment, StatefulSet or DaemonSet, so it cannot be restarted with a rollout</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload becomes unavailable.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The PVCs of the removed replicas are deleted, with their data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The change lasts until the Helm release is upgraded. To make it permanent, change the release&apos;s values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This workload is part of Flux, so Flux may not be able to revert the change.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux will revert this to the value in Git. For a temporary change, suspend Flux. For a permanent change, edit the castle file or the repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No new pods are scheduled on the node until you uncordon it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node is not drained, because no other node can take its pods.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore %1 into a new volume while the pods keep running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recreate the PVC for the new volume, and restart its pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is a machine, not a workload; to add or remove machines, set the count of its group and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a machine of this castle; its machines are: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot confirm that %1 is off, so nothing was done. If you have verified that it is powered off, add --host-is-off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has quorum and needs no recovery; nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the state of etcd on %1 is not known, so etcd may still have quorum; nothing was done. Check that this computer can reach port 50000 on those machines. If a machine is permanently lost, destroy its VM and run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is only powered off and may still have etcd data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If it can never start again, destroy its VM and recover again. Otherwise start it, so that etcd regains quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may still have etcd data and are enough for quorum. Wait a few minutes for them to reconnect. If they cannot, use --from to specify a snapshot that replaces their data. Nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no control plane has etcd data, and there is no snapshot in %1; specify one with --from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to restart without its etcd data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not come back after its etcd data was wiped; check its console, then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>uploading the snapshot to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for etcd to start on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd did not start on %1 with that snapshot. “talosctl logs etcd” shows why. Run this again, if necessary with another snapshot in --from</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>downloading the etcd data from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the etcd data of %1 is saved in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the secrets file %1 is missing; restore it from Git, because the machines cannot be accessed without it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 received the snapshot in an earlier run and does not respond. Wait until it responds, or start it. If it is permanently lost, destroy its VM. Then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no control plane on which etcd could be recovered</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has permanently lost quorum. It will be recovered from the data on %1, which is the newest available. A copy of that data is first saved next to the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has permanently lost quorum. It will be recovered from %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All changes made in the cluster since %1 (%2 ago) will be lost.</source>
        <comment>time, age</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All changes made in the cluster since that snapshot was taken will be lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 will be wiped, except for its config and its data disks, and restarted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If you can bring %1 back, stop here and start those machines instead. Then nothing is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond and may have old etcd data. It must not rejoin the cluster with that data. Start its host disconnected from the network, and destroy the VM on that host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes on other disks keep their data. Longhorn loses track of replicas that are newer than the recovered etcd data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a PVC with a volume; use one of these: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a restore of %1 is not finished; run a deploy to continue it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PVC %1 sets its own volumeName; restore the backup in the Longhorn UI, and set volumeName to the new volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control plane VIP</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another device responds at %1, port %2, but this address is planned for %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a device refuses connections at %1, but this address is planned for %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>free the address, or choose other addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Image Factory could not be queried for Talos %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>choose an available version; the newest is %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no age identity in %1 to decrypt the castle&apos;s secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create one with “castello identity new” or by connecting to the provider in the window; to store an existing one, run “castello secret set %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>you are not one of the castle&apos;s operators, so you could not decrypt its secrets on this computer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add your age recipient (public key) to secrets.operators: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to destroy it, turn Protection off in the VM&apos;s options on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>backups need the bucket&apos;s credentials (KEY-ID:SECRET), but %1 has no entry “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” does not contain bucket credentials; store them as KEY-ID:SECRET</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read, or has invalid YAML on line %2; correct it, or delete it and export it again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not know the SSH host key for %1, which Flux needs to verify the server; connect to the server once with ssh, verify the fingerprint, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s files cannot be stored in Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is not a registry login; store it as USER:PASSWORD</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reading your age identity from the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle names no operator who may read its secrets. Run “castello identity new” to create an age identity, then add the recipient (public key) that it prints to secrets.operators</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no operator&apos;s age identity in %1. Create one with “castello identity new”, or store an existing one with “castello secret set %2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade timed out %1, and makes no further changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to be ready in version %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the rollout of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade timed out %1, and makes no further changes to the machine. Open the machine&apos;s console. If it keeps rebooting, choose the older Talos version in the boot menu, and make that permanent with “talosctl rollback”. If the menu has no older version, destroy the VM; a deploy with the old versions recreates it. Then deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Talos %1 to be installed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the installer of Talos %1 failed on %2, which still runs %3. Fix the reported error and deploy again; the machine is rebooted first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 runs Talos %2, which is not the version that the plan expected; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to be Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to rebuild the replicas of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the upgrade continues only in a healthy cluster, and timed out %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No newer versions were found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 is available, but requires a newer version of Castello.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was updated with the current volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn is not running with a backup target; deploy the castle first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot use the backup target %1; check that the target is running, that it allows access from the machines, and that you have deployed the castle with this target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to read its backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these pods do not terminate: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>waiting for %n pod(s) with volumes to terminate</source>
        <translation>
            <numerusform>waiting for %n pod with volumes to terminate</numerusform>
            <numerusform>waiting for %n pods with volumes to terminate</numerusform>
        </translation>
    </message>
    <message>
        <source>the volume is new and was not backed up; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the pod %1 started during the backup and may have written data; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to use the disks of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn no longer lists the node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn still lists the node, because a volume has no other available replica</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to remove %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot be queried while the Kubernetes API is down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup target has only backups of this volume that are older than %1. Check that it is the target that the cluster used before. To restore the newest available backup, delete “time” from the volume&apos;s entry in %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup target has neither the backup %1 of this volume nor a newer one. Check that it is the target that the cluster used before. To continue without the data, destroy the cluster, remove the volume&apos;s entry from %2, and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to find the backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the restore failed; the backup is intact. Check that the backup target is running and that the machines have free disk space, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume %1 was created without its data, possibly from Git. Remove it from Git, delete it, and deploy again. Until then, its label %2 prevents scheduled backups from replacing the good backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restoring the data of %1: %2%</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn did not take a snapshot of the volume in time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the snapshot of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup failed; check that the backup target is running and has free space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup has been stuck at %1% for half an hour; check the backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the backup of %1: %2%</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume is faulted and cannot be read; bring the machines that hold its replicas back online</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster is unreachable; run a deploy to start its machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster is unreachable, so the volume list is not updated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these pods kept running because they have no controller that could be paused, so their backups are only crash-consistent, as after a power failure: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>machines may still be cordoned and applications stopped; run a deploy to start them again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the final backup failed, so nothing was destroyed; to destroy without a backup, add “--without-data”. %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PVC was deleted in the meantime; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>restored from the backup of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resources of %1 may exist in %2 and incur charges.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No billable resources exist in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the address %1 of %2 is used by VM %3 (%4) on %5, which does not belong to this castle; change the address, or remove that VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the run finished, but resources of the cluster exist again; see the plan above and destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle or the cluster has changed since the plan was made, and more changes are now needed; nothing was done. Plan again and review the new plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the copy of the repository in %1 cannot be used; delete that folder, and check that the disk has free space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 denied access; load an authorized key into the ssh-agent (ssh-add), or register your key on the Git server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not know the SSH host key for %1; connect to the server once with ssh, verify the fingerprint, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer does not trust the certificate of %1; if your server uses its own CA, add that CA to the system&apos;s trust store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository %1 does not exist, or Castello has no access to it; create it as an empty repository, or correct gitops in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 rejected the push; check the protection rules of the branch %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository in %1 cannot be used; run “git status” in that folder to see why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle file is in the repository %1, which is not a clone of %2; correct gitops.infrastructure.remote, or move the castle&apos;s files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not on the branch “%2”, where the castle&apos;s files are stored; check out that branch, or correct gitops.infrastructure.branch</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git is configured to ignore %1, but nobody else can access the cluster without that file; remove it from .gitignore, or remove gitops.infrastructure from the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Git is configured to apply a filter to %1 (.gitattributes, filter=%2), which Castello does not support; remove gitops.infrastructure from the castle file, and commit the castle&apos;s files yourself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request or its credentials contain a line break or control character; enter them again without it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid address; use the form https://HOST or https://HOST:PORT.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%1 could not be reached within %n second(s); check the address and that the server is running.</source>
        <translation>
            <numerusform>%1 could not be reached within %n second; check the address and that the server is running.</numerusform>
            <numerusform>%1 could not be reached within %n seconds; check the address and that the server is running.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, port %2, could not be reached; check the address and that the server is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The request was sent to %1, but the response was lost, so it is not known whether the request was carried out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>no response within %n second(s)</source>
        <translation>
            <numerusform>no response within %n second</numerusform>
            <numerusform>no response within %n seconds</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 did not respond within %n second(s).</source>
        <translation>
            <numerusform>%1 did not respond within %n second.</numerusform>
            <numerusform>%1 did not respond within %n seconds.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 closed the connection before it responded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not accept the complete upload of %2; the server may be out of space, or Castello may lack permission to upload files.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The check of %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, port %2, did not respond in time; check the address, and that no firewall blocks the connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, port %2, does not serve HTTPS; the usual port is %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 refused the connection after presenting its certificate; the client certificate probably does not belong to this cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be reached; check the address and that the server is running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 belongs to this cluster, but its certificate (fingerprint %2) was issued for another name or address. The cluster renews the certificate shortly after a config change; if the error persists, check that the address is correct.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate of %1 is trusted, but was issued for another name; use a name that is in the certificate, or set the fingerprint to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 presents a certificate that differs from the pinned one. If it was renewed and you trust it, set the fingerprint to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 presents a certificate that the pinned CA did not sign, or that is not currently valid (fingerprint %2); check that the address belongs to this server. If the server&apos;s CA was recreated and you trust it, pin the new CA.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 presents a certificate that the cluster&apos;s CA did not sign (fingerprint %2); check that the address and the secrets bundle both belong to this cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a SHA-256 fingerprint; use 32 pairs of hex digits: AA:BB:…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory %1 did not list its versions; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory %1 builds a different image from the schematic than planned; use a factory that requires no login.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory %1 has no such image; check the Talos version.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory %1 cannot build the image now; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image could not be downloaded from the Image Factory %1; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n pod(s) still running on %1; check what prevents the eviction, then try again.</source>
        <translation>
            <numerusform>%n pod is still running on %1; check what prevents the eviction, then try again.</numerusform>
            <numerusform>%n pods are still running on %1; check what prevents the eviction, then try again.</numerusform>
        </translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 is not ready to respond; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 did not confirm the request; check whether it took effect before you repeat it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 returned an error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The response of the Kubernetes API is not JSON; check that the endpoint is a Kubernetes API.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 does not recognise the kind %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the lab&apos;s simulation of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no castle ID (metadata.id), so its machines could not be distinguished from those of other castles. “castello new FILE --from THIS” writes a copy with an ID; or rehearse this castle with --provider lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is only an example; set the URL of your own repository in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These are not valid AWS keys; enter them as ACCESS_KEY_ID:SECRET_ACCESS_KEY.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS response to %1 does not identify the created resource, so the result is unknown and must be checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS response to %1 keeps returning more pages; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS response to %1 is incomplete; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello tried to launch an instance without a valid client token; report this as a bug.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine config is %1 bytes as user data, but AWS allows at most %2; remove large patches or inline manifests.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 returned no AWS keys; run it in a terminal to see why.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 printed no AWS keys; a credential_process must print JSON with Version 1, AccessKeyId and SecretAccessKey.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the program that provides the AWS keys, was not found; install it, or specify its full path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 timed out without returning AWS keys; run it in a terminal to see what it is waiting for.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY do not contain a valid pair of AWS keys; set both, or neither.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be read; check the file&apos;s owner and permissions.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS profile “%1” does not contain keys; install version 2 of the AWS CLI, which Castello uses to get them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The keys of the AWS profile “%1” are incomplete or invalid; enter them again with: aws configure</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The credential_process of the AWS profile “%1” is empty or has an unclosed quote; correct it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no AWS profile “%1”; create it with “aws configure”, or set the provider&apos;s credentials to an entry in the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS is throttling requests from this account in %1; try again in a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS reported an internal error in %1; try again later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS reported an internal error during %1; check whether the operation was carried out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no capacity for this instance type in this zone; try again later, or choose another instance type.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This AWS account has reached a quota in %1; request an increase under Service Quotas in the AWS console, or delete resources that you do not need.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 because the resource is still in use; remove the resources that use it, or try again in a few minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 because the name, address or rule already exists; plan again to see the current state.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1 because of the instance&apos;s current state; try again when the instance has started or stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS already received a request for this instance with different settings; plan again to see the current state.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS does not permit %1 on this resource; if it has deletion protection, turn that off first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These AWS keys lack permission for %1; allow it in the policy of their user or role. “castello provider policy” prints all permissions that Castello needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS rejected a parameter of %1; correct the value in the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS refused %1; look up the error code in the AWS API reference.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not an AWS region under amazonaws.com; use a region such as eu-central-1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The response from %1 is not an AWS response; check whether a proxy intercepts the connection.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The response from %1 cannot be read; check whether the operation was carried out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not respond; check the network, and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PROXY protocol is on</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PROXY protocol is off, because Traefik does not accept it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer no longer exists; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>instance %1, at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance is stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the instance %1 no longer exists; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS charges for these volumes until you delete them in the EC2 console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume %1 (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a load balancer or target group named %1 already exists and does not belong to this castle, so Castello does not change it. Delete it, or rename the castle&apos;s provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the VPC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the load balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for port %1 of the load balancer to forward to this machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the instance to start</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the instance&apos;s tags to be updated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the instance to be terminated</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the instance to stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the instance type to change to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no capacity for %1 in this zone, and %2 did not restart with its previous type %3 either, so it is stopped. Deploy again later, or use another instance type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sidero Labs has not published the AMI %1; use another Talos version or another region</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster needs %1 vCPUs, but the account&apos;s quota is %2 in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>request an increase: aws service-quotas request-service-quota-increase --region %1 --service-code ec2 --quota-code %2 --desired-value %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>zone %1 does not offer the instance type %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set other zones for the provider, or another instanceType for the group</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer&apos;s clock differs from AWS&apos;s by %1 seconds, and certificates are dated by this clock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>correct this computer&apos;s clock</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the rules of security group %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the old rules of security group %1 to be removed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the CIDR of the existing VPC differs from the castle&apos;s network and cannot be changed. Restore the previous CIDR, or destroy the cluster first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 was not deleted because it contains %2, which does not belong to this castle. The VPC itself costs nothing. Move or delete that resource, then destroy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>waiting for AWS to release %n network interface(s)</source>
        <translation>
            <numerusform>waiting for AWS to release %n network interface</numerusform>
            <numerusform>waiting for AWS to release %n network interfaces</numerusform>
        </translation>
    </message>
    <message>
        <source>waiting for the internet gateway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the internet gateway to be attached</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the route to the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the security group “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” contains an age identity, which Castello never sends to a server; specify an entry that contains a token. If you did not write this castle file, do not trust it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox datacenter restricts tags, and “%1” is not allowed. As an administrator, add the tag under Datacenter, Options, User Tag Access, or set that option to “free”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token lacks the privilege %2 on %1. “castello provider check” prints the commands that grant the privileges that a deploy needs. If you grant it by hand, grant it to the token; grant it to the token&apos;s user only if that user is dedicated to Castello.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The token lacks a privilege for this operation; “castello provider check” shows which one is missing and how to grant it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is locked (%1); wait until the lock is released, or ask an administrator to unlock the VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Another task is using the VM or the storage; try again when it has finished.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM&apos;s configuration was changed in the meantime; check it and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The resource that Castello tried to create already exists in Proxmox; check who owns it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The template&apos;s storage does not support linked clones; set “linkedClone: false”, or move the template&apos;s disk to another storage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM is already running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox cannot delete the VM or volume while it is running, protected or in use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox server has no host with that name; correct the name in the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The requested resource does not exist on the Proxmox server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox cluster has no quorum and accepts no changes; bring enough of its hosts back online.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The storage is full; free some space on it and run again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox task was interrupted, for example by a restart of the host, so its result is unknown. Run again to continue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox reported an error: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot reach the Proxmox host that must handle this request; check that the host is up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 forwarded the request to another host and got no response; check whether the operation was carried out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 did not respond to the login request; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The second factor of %1 works only in a browser; create an API token and use it instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 requires a two-factor code for %2, but Castello cannot prompt for it in an unattended operation. Use an API token, or start the operation yourself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Proxmox credentials are incomplete; enter a token as USER@REALM!ID=SECRET, for example castello@pve!app=…, or a user and password as USER@REALM:PASSWORD.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond like a Proxmox server; check the address and the port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server has been unreachable for several minutes, so the result of task %1 %2 is unknown. When the server responds, run this again: Castello checks the current state first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Timed out waiting for task %1 %2, which is still running. Check it on the Proxmox server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 no longer accepts the login session of %2; start the operation again to log in.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleting an image requires Datastore.Allocate. That privilege lets a token delete anything on %1, so Castello never requests it. As root on %2, run: pvesm free %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not the image file that %2 needs; download %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>downloading the image to this computer: %1 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for this computer to download the same image for another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot create the folder %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for an image transfer task on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image is still being copied to %1; deploy again when the copy has finished</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the image to be copied to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>checking whether the image has arrived, because a response from Proxmox was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to download the image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>uploading the image to %1: %2 %</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an interrupted copy left an incomplete image on %1; delete %2 from that storage and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>uploading the image from this computer, because %1 cannot reach the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image is stored on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>registering the schematic with the Image Factory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Image Factory to build the image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the download succeeded, but the image is not on %1; check the task in Proxmox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If another cluster uses the same storage, or the host was reinstalled, disks with this VMID may belong to another VM. Remove them by hand only if no cluster on that storage has a VM with this VMID and nobody needs their data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this storage allocates the full size of each disk at once; free some space, or use smaller disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on thin-provisioned storage, the disks work until the storage is full; free some space, or use smaller disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 does not allow the content type “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the host %1 has %n core(s), fewer than requested for %2</source>
        <translation>
            <numerusform>the host %1 has %n core, fewer than requested for %2</numerusform>
            <numerusform>the host %1 has %n cores, fewer than requested for %2</numerusform>
        </translation>
    </message>
    <message>
        <source>Proxmox does not start a VM that has more cores than its host; give it fewer cores, or place it on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines on %1 need %2 of memory; the host has %3, of which %4 are free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>stop other VMs on that host, give the machines less memory, or place some on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the host %1 could not be queried: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run “pvecm status” on a host to see whether the hosts can reach each other</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create the bridge on the host under System, Network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create the bridge on the host under System, Network, or use an existing one: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1, Talos is installed from the ISO, because the storage %2 does not allow importing disk images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1, Talos is installed from the ISO, because Proxmox VE %2 cannot import disk images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox VE %1 cannot import disk images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>as an administrator, run on a host: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lacks the privilege to download images on %2, so this computer downloads them and uploads them to that host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lacks %3 on the path %4 of provider %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no privileges on provider %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a token with privilege separation has only the privileges that are granted to both the token and its user; as an administrator, run on a host: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 (%2) on %3 is not a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>shut the VM down, then run “qm template %1” on that host to convert it; this cannot be undone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a clone is created on the host of its template. Create a template with the same name on %1 and refer to it by name, or place the machines on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>to let the token see a template, run as an administrator: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no template %2 that is visible to the token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 of the template %2 does not support linked clones (%3)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remove the linkedClone setting so that full clones are used where necessary, or move the template&apos;s disk to a storage that supports linked clones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template must have exactly one disk, scsi0, with Talos on it; Castello creates the data disks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disk of the template %1 is %2, larger than the system disk requested for %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disks cannot shrink; set systemDisk to %1 or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 has custom cloud-init files (cicustom)</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the template %1 has %n network interface(s); only the first one gets an address</source>
        <translation>
            <numerusform>the template %1 has %n network interface; only the first one gets an address</numerusform>
            <numerusform>the template %1 has %n network interfaces; only the first one gets an address</numerusform>
        </translation>
    </message>
    <message>
        <source>remove the other network interfaces from the template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is a VM %1 on %2, %3. Unless its task is still running, it is a leftover: ask an administrator to run qm unlock %1 and qm destroy %1 on that host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>which the token cannot see</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for a Proxmox lock held by another operation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for a Proxmox lock held by a task that %1</source>
        <comment>%1: shuts VM 420 down</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting to check VM %1 again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of the castle %2, created by Castello. The next line records which castle owns this VM: do not edit it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for VM %1 to appear; the response to the create request was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 is missing on %2, or its name is not unique; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 on %2 is no longer a template; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template on %1 has the disks %2; it must have exactly one disk, scsi0, with Talos on it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for VM %1 to be unlocked (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VMID %1 is used by a VM that the token cannot see; deploy again to give %2 another VMID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>checking whether VMID %1 is free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 was created but cannot be found; check its task in Proxmox and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is VM %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for VM %1 to migrate to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager has put VM %1 in the error state and will not start or stop it. Ask an administrator to find the cause (Datacenter, HA) and to run “ha-manager set vm:%1 --state disabled” on a Proxmox host; then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox&apos;s HA manager does not act on requests for VM %1. Check under Datacenter, HA that the HA manager is active and armed, then run this again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>checking the state of VM %1, because a response from Proxmox was lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the VM has %n core(s) and %1 of memory</source>
        <translation>
            <numerusform>the VM has %n core and %1 of memory</numerusform>
            <numerusform>the VM has %n cores and %1 of memory</numerusform>
        </translation>
    </message>
    <message>
        <source>the disks are already large enough</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is already running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is running</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has no ISO in its drive</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM now boots only from its disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to shut down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is destroyed, but disks with its VMID remain: %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is still migrating to another host; run again when the migration has finished. If Proxmox shows no migration task, the migration was interrupted: ask an administrator to run qm unlock %1 on %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not respond to the other hosts of its Proxmox cluster, so Castello cannot manage VM %2 on it. The VM may still be running. Check that the host is up and can reach the other hosts, then run again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is migrating to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; make its parent folder writable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot write to %1; free up disk space or make the folder writable, and run again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no recipient to encrypt for; specify at least one age recipient (public key)</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>none of the %n age identities can decrypt the file; ask one of its recipients to add you</source>
        <translation>
            <numerusform>the age identity cannot decrypt the file; ask one of its recipients to add you</numerusform>
            <numerusform>none of the %n age identities can decrypt the file; ask one of its recipients to add you</numerusform>
        </translation>
    </message>
    <message>
        <source>the passphrase is empty; enter a passphrase</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the passphrase does not decrypt the file; check it and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>post-quantum keys need OpenSSL 3.5 or later; use Castello&apos;s portable archive, which includes it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this is not a complete private key in OpenSSH format; convert it with “ssh-keygen -p -f FILE”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>age does not accept this SSH key; use a complete key of type ssh-ed25519, or ssh-rsa with 2048 bits or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SSH key has a passphrase; use a key without one, or create an age identity with “castello identity new”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file %1 could not be written completely and was left unchanged; free up disk space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the folder %1 cannot be created; check the permissions of its parent folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot change secrets that come from environment variables; set %1 before you start Castello</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system keychain cannot be used; log in to a desktop with a running keychain (gnome-keyring, KWallet). To use a passphrase file instead, choose it in the window&apos;s Settings or pass --keys file:PATH</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the system keychain denied access; unlock it and allow Castello to use it</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>the system keychain did not respond within %n minute(s); unlock it and try again</source>
        <translation>
            <numerusform>the system keychain did not respond within %n minute; unlock it and try again</numerusform>
            <numerusform>the system keychain did not respond within %n minutes; unlock it and try again</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is not a Castello key store; move the file elsewhere, so that a new one can be created</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is not 32 bytes encoded in base64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no Talos secrets bundle at %1; run a deploy to create one, or restore it from Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>you are not one of the operators that the secrets would be encrypted for; add your age recipient to secrets.operators in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>none of your age identities can decrypt the file; provide the identity of one of its recipients: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file was changed after it was encrypted: its MAC does not match; restore it from Git, or edit it with sops</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be written as a line of an environment file; give it a single value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an integer has more than 64 bits; write it as a quoted string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a number is infinite or NaN; write it as a quoted string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value was not encrypted by SOPS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the file is not a talosconfig, or its current context lacks ca, crt or key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only the role os:admin may read a machine&apos;s config; use a talosconfig that has this role</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has no address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>does not respond, so its settings were not imported: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 sent an incomplete etcd snapshot; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 sent a response that Castello cannot read; check that Talos is running at that address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not responding; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 closed the connection before it confirmed the request; check the machine before you repeat the request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 rejected the request as invalid; correct the reported problem.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not have the requested resource.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This operation was already performed on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 denied the request; the client certificate needs the role os:admin, and maintenance mode allows only read requests and applying a config.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not ready to respond; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Talos version on %1 does not support this API call.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 returned an error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos sent an empty response; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot read the Talos resource “%1”; the Talos version may be too new.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The IP addresses of the machines, and how they reach other networks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MetalLB: assigns IP addresses from your network to Services.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A Git repository, for the castle&apos;s own files or for the manifests that Flux applies.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backs up the volumes to a NAS or a bucket, so that a redeployed cluster gets its data back.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: %2 in total; %3 used outside this castle, %4 by this castle, %5 planned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>can lose %n zone(s)</source>
        <translation>
            <numerusform>can lose %n zone</numerusform>
            <numerusform>can lose %n zones</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>can lose %n host(s)</source>
        <translation>
            <numerusform>can lose %n host</numerusform>
            <numerusform>can lose %n hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>the layout file %1 cannot be read; items are arranged automatically</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the layout file %1 is damaged or from another version; items are arranged automatically, and saving replaces the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the layout file %1 cannot be written; the castle file was saved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no command given; “castello help” lists the commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is a castle file, but no display is available to open it in a window; add a command, for example “castello validate %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a castle file; the name of a castle file ends in .castle.yaml</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a command; “castello help” lists the commands</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” needs a subcommand:
%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--%1 is not an option of this command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The command succeeded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The command failed. The reason is printed to standard error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Usage: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Examples</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Options</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Exit codes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello %1 designs and deploys Talos Kubernetes clusters on Proxmox VE and AWS. A castle is the YAML file that describes one cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run “castello [FILE]” to open the window, or “castello COMMAND” to work in the terminal.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run “castello help COMMAND” for a command&apos;s examples, options and exit codes, and “castello help rules” for the validation rules.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No PVC has a Longhorn volume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no lifetime; set one, for example metadata.lifetime: 12h</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the creation time of the machines of %1 is unknown; destroy the cluster without --expired</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not deployed: there is nothing to destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The new castle stores its backups in a separate folder, %1. On NFS or SMB, create that folder before you deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting for the etcd snapshot from %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To decrypt the snapshot manually, use an operator&apos;s age identity: age -d -i IDENTITY-FILE %1 &gt; etcd.db</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deleted an older snapshot: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd has been recovered.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote the OpenTofu project for %1 to %2; start with its README.md.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This project targets the simulated lab: in its folder, run “tofu init”, then “castello lab exec -- tofu plan”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the workloads repository is empty; deploy first, or specify the folder that the generate command writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux does not need a deploy key to read %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add this deploy key to %1 with read and write access; the cluster has the private key:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add this deploy key to %1 with read-only access; the cluster has the private key:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set secrets.cluster in the castle file to this age recipient (public key). The cluster can then decrypt only the secrets that are encrypted for this recipient:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No usage data was found for “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>only containers have logs of a previous run; the logs of a machine are lost when it restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>specify the cluster&apos;s configuration files or their folder, or a talosconfig with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the import did not produce a valid castle; please report this as a bug</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already exists; choose another file with --out</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Before you deploy, review the settings that the import assumed or left out.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already contains an operator&apos;s age identity; “castello identity show” prints its recipient (public key). Replacing the identity would lock you out of your castles</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stored the age identity in %1 as “%2”. Back up this entry in a safe place: without it, you cannot decrypt the secrets of your castles. Recipient (public key):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not contain an operator&apos;s age identity; create one with “castello identity new”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>As before, this secret may be sent only to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castles may now send the secret “%1” to %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already exists; choose another file, or delete this one first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a VMID; use a number</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab is not running; “castello rehearse” starts it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is running at %1 times real time; its simulated Proxmox VE is at %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is not running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab has stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Added VM %1 (%2) to the lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see the effect, run “castello health FILE --provider lab”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a number of seconds; use a whole number, or 0 to keep the host off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid number of replicas; use 0 or more</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a valid port; use a form such as 8080, or 9000:8080 to also choose the local port</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connected to %1; changes that you make in the container are lost when the pod is deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a cloud provider of this castle; use one of: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle has no cloud provider “%1”; add this under providers: %1: {type: aws, region: eu-central-1}</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a cluster can move only between a cloud and the castle&apos;s other providers; use --provider to specify where it runs now (“lab” for a rehearsal)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the DNS records of your applications to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This is the complete report. Text that looks like a secret was removed; the names and addresses of your machines and servers were not. The report is not sent anywhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the report? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved the report to %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>specify either the secrets file, or a talosconfig with --from-cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s secrets are now stored, encrypted, in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 still contains the secrets in plaintext: store that file where nobody else can read it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No scheduled maintenance is due.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab&apos;s Image Factory is simulated, and its versions are fictitious.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up and restore</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up volumes now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backs up all Longhorn volumes, or the PVC given as NAMESPACE/NAME, and waits for the result. The pods keep running. The castle needs components.backups.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up all volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up one PVC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All backups are complete.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A backup failed or could not be started.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the backups of each volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists the backups of each PVC with their names and times. The cluster must be running.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore one volume from a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save an encrypted etcd snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saves a snapshot of etcd in backups/etcd/ next to the castle file, encrypted for the age recipients in secrets.operators. It contains the Kubernetes objects, but not the data on volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd after it lost its quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores etcd after half or more of the control planes were lost for good. It uses the newest data that a machine still has, or else a snapshot. If the missing machines can be started, start them instead.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the scheduled maintenance that is due</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Takes an etcd snapshot if one is due, updates the list of backed-up volumes, and renews the certificates in exported kubeconfig and talosconfig files. Castello has no daemon, so run this command from cron.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit, import and export a castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change one value in a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the key at the dotted PATH to VALUE, which is YAML. Comments and the rest of the file are kept. The cluster changes only with the next deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The change is invalid or would add errors to a valid castle. Nothing was written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a castle from an existing cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reads Talos machine configs, a talhelper or topf project, Terraform files or state, or the running machines. It writes a castle file and reports what was read, assumed and left out. The sources are not changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let Castello manage an existing VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adds the castle&apos;s ownership tags to a VM that you created yourself or that lost its tags. From then on, Castello treats the VM as MACHINE, and a destroy deletes it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt VM 420 as worker-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the Talos and Flux files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the Talos configs, the Flux manifests and the files for building a Hugo site into a folder, for use without Castello. Secrets are written encrypted. Files that you changed are kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files were written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write an OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the castle as an OpenTofu project, by default into tofu/ next to the castle file. If the cluster is deployed, the project imports its VMs instead of creating new ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export the diagram as SVG, PNG or PDF</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draws the castle into the file named by --out, whose extension selects the format. It needs no display.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change or remove a cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the cluster and its VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes the castle&apos;s VMs, their disks and its cloud resources. The data on volumes is lost unless the castle has components.backups; then the volumes are backed up first. The castle file and the Git repositories are kept.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Destroy the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A step failed, or the plan was refused or not confirmed. After a failure, fix the cause and run the command again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show available upgrades</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Queries the Talos Image Factory for new releases, and lists the Talos and Kubernetes versions that the castle can use. To upgrade, change the versions in the castle and deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move a VM to another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Migrates the machine&apos;s VM to another host of the same provider, and writes the new host into the castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Estimate a cloud deployment and its cost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows which instances and other resources the castle would use at a cloud provider, what differs from the cluster on your own hosts, and the estimated cost. It contacts no server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backs up the volumes, deploys the castle at the provider named by --to, and restores the volumes there. The old cluster is destroyed only after the applications respond in the new one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The operation failed, was refused or was not confirmed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux and certificates</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the cluster&apos;s Git deploy key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints the public SSH key with which Flux accesses the workloads repository, and creates the key if needed. Add it to that repository on your Git server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes Flux fetch the workloads repository now, and waits until all Kustomizations, or the one called NAME, are in sync with it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconcile only Longhorn</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kustomizations are in sync.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare the cluster with Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows how the objects of all Kustomizations, or of the one called NAME, differ from the workloads repository. It changes nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Find ordering problems in a Flux repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finds dependency cycles, missing dependencies and unnecessary waits, and estimates when each application becomes available. It reads a castle&apos;s workloads repository, or any Flux repository in FOLDER. PATH is the folder of one cluster in the repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No errors or warnings were found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Errors or warnings were found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspend Flux reconciliation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspends all Kustomizations, or the one called NAME. Flux neither applies new commits nor reverts manual changes until you resume it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Suspend Longhorn&apos;s Kustomization</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume Flux reconciliation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resumes all suspended Kustomizations, or the one called NAME.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Makes cert-manager retry every failed certificate order now. With CERTIFICATE, given as NAMESPACE/NAME, it orders that certificate again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Inspect a cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the machines and their state</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists each machine with its VM, address, versions and state, followed by the state of Flux. For monitoring, use the command health, whose exit code reports problems.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the status</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show problems with causes and remedies</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checks hosts, machines, etcd, volumes, workloads, Flux and certificates. For each problem, it shows the start time, the likely cause and a remedy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is healthy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the events that Castello has recorded for the cluster in the last week. With NAME, it shows only those of objects whose name contains NAME.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the log of a machine, service or pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>NAME is a machine for its kernel log, MACHINE/SERVICE for a Talos service, or a workload or pod for its container&apos;s log.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Follow a kubelet&apos;s log</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show why a container crashed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show CPU, memory and disk usage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the current usage of machines and pods. With NAME, it shows the recorded usage of that machine or pod over the last day.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write an archive for a bug report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Collects the castle, the journal of its runs and the log, and removes secrets from them. It shows the contents and asks before it writes the archive. Nothing is sent anywhere.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keys and secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store a secret in the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reads a token, password or key from the terminal or from standard input, and stores it under NAME. An existing entry is replaced. Castle files refer to a secret only by its name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store the keys of an S3 backup target</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow a secret to be sent to another server</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello sends stored credentials only to the first server that they were used with, so that a castle from someone else cannot redirect them. This command allows one more server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove a secret from the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes the entry NAME from the key store. The token or password itself stays valid until you revoke it on its server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create your age identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates your age identity (a private key), stores it in the key store, and prints its recipient (the public key). Add the recipient to secrets.operators. Back up the identity, because the cluster&apos;s secrets cannot be decrypted without it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print your age recipient</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints the recipient (the public key) of your age identity. It is not a secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the cluster&apos;s age identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates the age identity with which Flux decrypts SOPS files in the workloads repository, and prints its recipient for secrets.cluster. This identity cannot decrypt the Talos secrets.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import the Talos secrets of a cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stores an existing cluster&apos;s CAs and tokens, encrypted, next to the castle file. SECRETS is a secrets.yaml, a control plane&apos;s config or a Terraform state, optionally encrypted with SOPS; - reads standard input.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the Talos secrets in plaintext</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Decrypts the cluster&apos;s CAs and tokens, and prints them in the format of talosctl&apos;s secrets.yaml. Anyone who has this output controls the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the VMs in the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows whether the simulated lab is running, its speed and its VMs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete everything in the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes all simulated VMs and clusters, so that another castle can use their addresses. With RELEASE, the lab then simulates that release of Proxmox VE.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Empty the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Simulate Proxmox VE 8.4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab is not running, or an argument is invalid.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stops the lab&apos;s background process. All simulated VMs and clusters are lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add an image to the lab&apos;s registry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adds an image tag to the simulated container registry, as a site&apos;s build workflow would. Flux then updates the applications that follow this image.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Simulate a power failure of a host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turns a simulated host off for SECONDS of simulated time. The default is 120, and 0 leaves the host off.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Turn a host off for ten minutes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Inject a fault into the simulated clusters</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Injects a fault such as full-disk, crashing-image or git-away. SUBJECT limits it to one machine, image or other object. The KIND none ends all faults, and an unknown KIND lists the valid ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fill the disk of worker-1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the lab&apos;s simulated AWS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes the simulated AWS until the next reset. The settings are account ID, quota VCPUS, requests PER-SECOND, sold-out TYPE and restriction NAME. The value none clears the last two.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add an unmanaged VM to the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clone a VM in the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clones a simulated VM with its tags and description, as an administrator could on Proxmox VE. Use it to see how Castello treats a clone of one of its machines.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Clone VM 420 as VM 900</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run OpenTofu against the lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runs OpenTofu, or another program, with a proxy and credentials that send its HTTPS requests to the simulated lab. Castello exits with the exit code of the command.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>COMMAND exited with 0. Its other exit codes are passed on, too.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>COMMAND could not be started, or it exited with 1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Operate machines and workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart a machine or a workload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>For a machine, it drains the node, restarts the VM, waits until the node is Ready and uncordons it. For a workload, it starts a rollout, as “kubectl rollout restart” does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restart a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stop scheduling pods on a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Marks the node as unschedulable. Its pods keep running. The node stays cordoned through deploys and restarts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordon a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordon a machine and evict its pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cordons the node and evicts its pods, so that they start on other nodes. Pods without a controller are not evicted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Drain a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Schedule pods on a machine again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Marks the node as schedulable again after a cordon or drain. It also removes the out-of-service taint from a node that is Ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mark a failed node out of service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sets the out-of-service taint on a failed node, so that its pods and volumes move to other nodes. It is refused unless the VM is known to be stopped, because two writers would corrupt a volume.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the replicas of a workload</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scales a Deployment or StatefulSet in the cluster. Flux reverts this when it next applies the workload; for a lasting change, edit the castle or the Git repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run a shell or a command in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Runs sh, or COMMAND, in the first container of a pod or workload. For another container, write NAMESPACE/POD/CONTAINER. Castello exits with the exit code of the command.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forward a local port to a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forwards a port of 127.0.0.1 to a pod or workload until you press Ctrl+C. Without PORT, it uses the pod&apos;s first port. Every user of this computer can connect to the forwarded port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reach the Longhorn UI</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Forward local port 8000 to port 8080</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the administrator&apos;s kubeconfig</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints a kubeconfig for kubectl, or writes it to a file that only you can read. It gives full access to the cluster, so treat it as a secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print a talosconfig for talosctl</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints a client configuration for the Talos API, or writes it to a file that only you can read. It contains a private key, so treat it as a secret.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the commands that create an API token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints the commands that create a pool, a user, roles and an API token with only the privileges that this castle needs. Run them as root on a Proxmox VE host. TOKEN is the ID for the token.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the IAM policy for AWS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Prints the IAM policy that Castello needs on AWS, as JSON. Attach it to the user or role whose credentials Castello uses.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On Proxmox VE, it checks the server&apos;s certificate, the token, its privileges and the storages. On AWS, it checks the identity and the quota, and makes dry runs. It creates nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the AWS provider named cloud</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the Talos images on Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists the Talos images on the castle&apos;s storages, and shows which of them the castle uses. A destroy keeps the images for the next deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upload a Talos image from a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uploads the Talos image from the file IMAGE, for sites without internet access. Without IMAGE, it prints which image to download.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete unused Talos images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes the Talos images on the castle&apos;s storages that this castle does not use. The token needs the privilege Datastore.Allocate; without it, Castello prints the command for root.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start here</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Try a deploy in the simulated lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys a castle in the lab, which simulates Proxmox VE, Talos and Kubernetes on this computer. It needs no hardware, credentials or network. Without FILE, it deploys the built-in sample. The lab keeps running until you run “castello lab stop”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated cluster is ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle has errors, or a step failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes a copy of the built-in sample, or of the castle named by --from, and gives it a new castle ID. The ID marks the VMs that belong to this castle, so always use this command instead of copying a castle file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy a castle for a second cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>FILE already exists, or a file cannot be read or written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check a castle file for errors</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Checks the file&apos;s syntax and rules, and reports each problem with its line and a remedy. It contacts no server. “castello help rules” lists the rules.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file has no errors. It may have warnings.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The file has errors or cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show what a deploy would change</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compares the castle with the running cluster, and lists the steps of a deploy with their reboots, data loss, exposure and cost. It changes nothing. A plan saved with --out can be reviewed and deployed later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Save the plan for a review</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show what a destroy would delete</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster matches the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan has changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create or update the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Shows the plan, asks for confirmation, and changes the cluster until it matches the castle. You can interrupt a deploy at any time; the next one continues from the cluster&apos;s actual state.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy to your Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy in the simulated lab without confirmation</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run a saved plan</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle uses several providers (%1), and a command applies to all of them; omit --provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle cannot be deployed on “%1” without changes; “castello port FILE --to %1” shows why</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select the target: lab for the simulated lab, the name of a cloud provider in the castle, or lab/NAME to simulate that cloud. The default is your own hosts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the simulated lab at this multiple of real time, from 1 to 1000.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Select the key store: keychain (the default), environment or file:PATH.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not ask for confirmation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Plan a destroy instead of a deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do nothing unless the cluster&apos;s lifetime (metadata.lifetime) has passed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Skip the final backup of the volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Confirm that the machine&apos;s unreachable host is powered off.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the privileges that the OpenTofu provider needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Do not query existing VMs. Use this only if the castle is not deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Name the destination, which is a provider in the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the result to this file or folder.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run only the steps of this saved plan, without asking for confirmation.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Start from this file: a castle for new, or an etcd snapshot for recover.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Query the machines in this talosconfig. They are not changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the Talos role: os:admin (the default), os:operator, os:reader or os:etcd:backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set how long the certificate is valid. The default is one year.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the diagram&apos;s colours: light (the default) or dark.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Leave out addresses and the names of hosts and repositories.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List all items, not only the notable ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep printing new output until you press Ctrl+C.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show only this many of the latest lines. The default is 100, and -1 shows all.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the log of the container&apos;s previous run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print JSON for scripts.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print each request to a server, and each wait, to standard error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Everything on these machines except the volumes will be lost. Type the castle&apos;s name to go ahead:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>    likely cause: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the plan cannot be written to %1 (%2); choose another path</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the plan %1 was created for another castle file, another version of this file, or another target (the lab or your providers); nothing was done. Create the plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No problems found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 contains no Flux Kustomization; specify the root of a Flux repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository has no folder %1; specify a path relative to the repository root, or omit the folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n more (--json lists all)</source>
        <translation>
            <numerusform>%n more (--json lists all)</numerusform>
            <numerusform>%n more (--json lists all)</numerusform>
        </translation>
    </message>
    <message>
        <source>machine config: changed values in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  left unchanged: VM %1 (%2) on %3: %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>ID</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host’s name in %1. A different name refers to a different host: machines that were created on the old host are moved.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machines are named after the group: NAME-1, NAME-2. Renaming the group keeps the machines and their addresses, but changes their host names.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name that groups and providers use to refer to this network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name is also the application’s namespace. Renaming creates a new application, which cannot access the data of the old one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name of the Helm release, and of its namespace unless you set another. Renaming installs a new release, which cannot access the data of the old one.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The name that groups use to refer to this provider, as in NAME/HOST.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes apply to all selected items.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>reason</source>
        <comment>reason of a change in the plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n Flux Kustomization(s)</source>
        <translation>
            <numerusform>%n Flux Kustomization</numerusform>
            <numerusform>%n Flux Kustomizations</numerusform>
        </translation>
    </message>
    <message>
        <source>The castle no longer generates this file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This fix changes the IP addresses of these machines: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API would no longer be at %1, the address in every existing kubeconfig.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster does not change until you deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Change the address of %n running machine(s)?</source>
        <translation>
            <numerusform>Change the address of %n running machine?</numerusform>
            <numerusform>Change the addresses of %n running machines?</numerusform>
        </translation>
    </message>
    <message>
        <source>Enter the keys of an IAM user that has Castello&apos;s policy; they are saved in the key store. Or enter the name of an AWS CLI profile.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The provider has everything that a deploy needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot open a web interface for this provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated lab has no web interface; switch to the castle&apos;s real providers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This machine has no VM yet; deploy to create it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a VMID; Proxmox shows the VMID before the VM&apos;s name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see what a deploy would change on this VM, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is now machine %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There are no Talos images on the castle&apos;s storages. A deploy downloads the images that it needs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to delete: there are no Talos images that this castle does not use.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If another castle uses one of these images, it downloads the image again when needed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  uploading %1 as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” is not a token ID; use the format USER@REALM!NAME, for example %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source># for provider %1, run as root on one of its hosts; the token&apos;s secret is printed only once:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adds the hosts of a Proxmox server to the castle, and sets up its certificate, token, privileges and storages</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the simulated lab is not running, so its secrets no longer exist: deploy to the lab first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle file and the Talos images are kept, so you can deploy again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) are completed and will not be repeated.</source>
        <translation>
            <numerusform>%n step is completed and will not be repeated.</numerusform>
            <numerusform>%n steps are completed and will not be repeated.</numerusform>
        </translation>
    </message>
    <message>
        <source>Review the new plan and start again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nothing to destroy: %1 has no resources on this target.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resets one item to its settings from the last deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the selected host, or the first one, loses power for a while</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the selected machine, or the first one, crashes and is restarted later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the simulated lab: the system disk of the selected machine, or the first one, is full for a while</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the simulated lab: every host reboots, so machines without a static address get a new one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A drill in the simulated lab: every control plane loses its etcd data, which is then restored from a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Assign a castle ID</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be built: %2 includes itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The zones are invalid, repeated or too many; list up to %1 zones by letter: [a, b, c] in zones, or [%2/a] in a group&apos;s hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove “#” and the rest of this URL; only a web browser needs it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Timed out %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore %1 to the backup of %2</source>
        <comment>claim, time</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This YAML is stored in the castle file as %1, so it must not contain secrets. Changed keys are stored without comments; to keep comments, edit the castle file in Code.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 in the lab, %2 on real hardware</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add %1 to the dependsOn of this Kustomization.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The same problem also affects: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kustomization %1 waits for %2, but does not seem to need it</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n item(s) need attention, first: %1 %2 (%3).</source>
        <translation>
            <numerusform>%n item needs attention: %1 %2 (%3).</numerusform>
            <numerusform>%n items need attention, first: %1 %2 (%3).</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Nothing needs attention; %n item(s) are not ready yet.</source>
        <translation>
            <numerusform>Nothing needs attention; %n item is not ready yet.</numerusform>
            <numerusform>Nothing needs attention; %n items are not ready yet.</numerusform>
        </translation>
    </message>
    <message>
        <source>Machines that are also down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The provider reports no status for this host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host&apos;s machines stay up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host&apos;s machines stay up, but their VMs cannot be changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s memory is nearly used up.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No new pods are scheduled on this node.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No new pod starts on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No new pods are started, and none are moved. The status of workloads, volumes and Flux is unknown.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volume&apos;s data cannot be read or written.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The application cannot write to the volume once it is full.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload&apos;s pods do not become ready.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload has pods on machines that are down: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these machines are currently not Ready: %1. If this persists, a deploy shows what Talos reports about the cause</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy the Talos ISO to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of volume %1 is only on %2, for which no VM was found</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of volume %1 is only on %2; it is copied to another machine first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn did not report which volumes these disks hold.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reachable on your network: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To restrict access to these APIs, set “access” of the provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the ingress uses ports 80 and 443 of the load balancer; Traefik gets the visitor&apos;s address through the PROXY protocol</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add DNS A records that point to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines use the VPC&apos;s DNS and NTP servers; IPv4 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster endpoint is the DNS name of a Network Load Balancer</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>MetalLB is left out: Services of type LoadBalancer, except the ingress, stay pending</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>each new machine installs these extensions and kernel settings and reboots once; a GPU driver needs an instance type with that GPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud deployment has the same Talos, Kubernetes, pod network, machine names, labels and taints</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud deployment is named %1, so that both clusters can run at the same time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud deployment has separate secrets, in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud deployment uses the same manifests, including your own in apps/%1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the patches are applied unchanged; check that they do not refer to disks, network interfaces or addresses of your own hardware</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cannot be deployed in the cloud</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the network %1 is on the bridge %2, but the castle specifies %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks are on the storage %1, but the castle specifies %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disk %1 is on the storage %2, but the castle specifies %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The subnet %1 overlaps %2 of “%3”; use another subnet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The address range %1 is not inside the network %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The address range %1 is too small for %n machine(s)</source>
        <translation>
            <numerusform>The address range %1 is too small for %n machine</numerusform>
            <numerusform>The address range %1 is too small for %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is an example, which is fine in the lab. Let’s Encrypt refuses it; use your own host name before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the image reference, add the tag of the first version that should run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host name %1 already routes to “%2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This backup target is an example, which is fine in the lab; use your own before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is the gateway&apos;s address, but would also be assigned to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The load balancer&apos;s pool contains %1, which a machine or the gateway uses; choose another range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but %3 also uses it; an address can be used only once</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but %3 also uses it; this is correct only if the server at this address runs in the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let’s Encrypt refuses e-mail addresses at %1, because it is not a public domain; use another address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This e-mail address is an example, which is fine in the lab. Let’s Encrypt refuses it; use your own before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>There is no control plane machine; a cluster needs at least one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All control planes are on the host %1; if it fails, so does the cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key %1 in the Secret of application %2 keeps its value in Git, because the key store has no “%3”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” is written to Git, encrypted with SOPS, as the key %2 in the Secret of application %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kustomization %1 needs %2, which is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the Flux controller %1 to run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Waiting up to ten minutes for these Ingress hosts: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value of %1 in %2 was changed in the meantime; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 still lacks %2 after installing the Talos image %3; look at its console</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 lacks a planned disk of size %2; destroy the machine and deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes received a heartbeat from %1 within the last minute; wait, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These Ingress hosts respond at %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These Ingress hosts were not checked: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 previously had different volumes for the PVCs %2. Those volumes are removed from its volume list and not restored; their backups stay in the bucket.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cert-manager is ordering these certificates: %1. The cluster&apos;s health shows the result.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle file %1 in the same folder stores its secrets in the same file, %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the PersistentVolume %1 already refers to a different volume than the one of the PVC %2; set another persistentVolume for that entry in %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this deploy would destroy the last Longhorn replica of %1, so nothing was done. Keep the machines that hold the data, or add --allow-data-loss to accept the loss</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>somebody changed the repository %1 meanwhile; try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository %1 has commits that the clone in %2 lacks; run git pull in that folder, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the repository %1 already contains files, and the folder %2 is not a clone of it; clone the repository, and move the castle&apos;s files into the clone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the AWS load balancer&apos;s target group %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the AWS load balancer&apos;s listener on port %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the AWS resource %1 to be deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the load balancer is using the address %1, so AWS assigns another private address to the machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS has no capacity for %1 in this zone, so %2 is running with its previous type %3. Deploy again later, or use another instance type. If the node was drained, no new pods are scheduled on it until then</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the VPC&apos;s subnet in zone %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the internet gateway %1 to be detached</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the entry “%1” in %2 may be sent only to %3, so it was not sent to %4, the server in the castle file. If that server is also yours, run: castello secret allow %5 https://%4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the key store entry “%1” has not been used with any server yet; run a plan first, which allows it to be sent to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks on %1 need %2, but the storage %3 has only %4 free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the disks on %1 can grow to %2, but the storage %3 has only %4 free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>provider %1 has no pool %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>provider %1 has no host %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 is on the host %2, but not on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the image %1 is not on the storage %2 any more; deploy again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 of machine %2 no longer exists; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>disks enlarged to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 needs the image %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the value to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the entry that makes the folder include itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without the unneeded dependsOn entry, %1 is available about %2 s sooner.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The YAML has no key “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>gotk-components.yaml now lists Flux&apos;s controllers, so that Renovate keeps all of them when it updates Flux</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Helm releases are ready only once their LoadBalancer addresses are assigned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy, or update the list of backed-up volumes without a deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recovery: etcd was restored as by the “recover” command, %1 after it was lost. A real recovery loses all changes since the last snapshot.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End of the failure drill: everything was up %1 after it started, in simulated time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End of the failure drill: not everything was up %1 after it started; see Health.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Push the app&apos;s source once, so that its image is built. Then make the image&apos;s package public, because GitHub creates it as private, or set apps.%1.credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume the image automation with “flux resume image”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no snapshot yet</source>
        <comment>snapshot</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The client certificate in the exported kubeconfig or talosconfig was not renewed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale the workload up again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the machines that are down back online.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the names of the machines and workloads</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the other control planes are lost for good, recover etcd from the remaining one&apos;s data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine&apos;s VM exists without a machine config; the VM is stopped and its settings are changed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM could not be read (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has the castle&apos;s ownership tag, but its description lacks the ownership line that Castello writes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has the SMBIOS UUID of one of the castle&apos;s machines, but no ownership tag, and no ownership line in its description</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM was cloned by an interrupted deploy whose journal is not on this computer; deploy again from the computer that has the journal, or delete the VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM was cloned by an interrupted deploy, and has since been used or copied; delete the copy, or the VM and all its copies</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM was converted to a template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the VM is a machine of this castle, adopt it so that Castello manages it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; it has no PVC, so it will not be restored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; no backup so far</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is backed up first; last backup %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is restored from its newest backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is restored from its backup of %2, or a newer one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume has no backup and is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no machine is created or destroyed; the existing machines are brought up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all services stop when the machines are destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disks and volumes: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use version %1 or later.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; delete the object</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; use apiVersion %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the listed backups were written to the backup target %1, but the castle file specifies %2. The restore fails unless they were copied there</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reachable from the internet: %1. To limit who reaches them, set “webAccess” of the provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this network is left out: on AWS, a machine has only one network interface</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left out of the cloud deployment: these settings depend on your own hardware or network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster may be deployed on the provider “%1”, but its deployment record %2 cannot be read.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>volume data cannot be moved to the cloud without backups in an S3 bucket</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>your own servers, such as registry mirrors or a KMS, must be reachable from the internet for the cloud deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A VM can have at most %1 devices of this type (PCI or USB)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has a PCI or USB device</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM&apos;s CPU type “%1” depends on the processor of the host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has snapshots on local storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the default CPU type</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the “%1” setting</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use VMIDs %1-%2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the host name without https:// and without a port.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello cannot infer the network between the machines from the cluster endpoint, because the endpoint is a DNS name or an address outside their networks.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use an address from the load balancer pool.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Raise the memory limit, or lower the memory request.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” cannot be the name of a Helm release and its namespace</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a branch name without spaces and without “..”, such as main.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give the provider or network a name such as home or lan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the node label</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the machine count of %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Spread the machines of %1 over all hosts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a Kubernetes version in the supported range, or Talos %1. On a running cluster, upgrade Talos first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a version in the supported range.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the field “%1” is missing or wrong</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PVC %1 or its volume is listed twice</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Finish the etcd recovery before you deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is %2 in the OpenTofu file and %3 in the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this step was skipped after an error</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a different field value (not shown)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kustomization uses the field %1, which the comparison with Git does not support</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not compared with Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the component versions are saved in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the kubeconfig is stored encrypted in %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is an LXC container, not a VM</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>it is a VM template; clone it and adopt the clone</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM belongs to another castle (%1); destroy it from that castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is locked (%1); wait until the lock is released</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is running; shut it down first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is already the machine %1 of this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM is a copy of %1 and is configured with the same address; destroy it manually</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the duplicate VM first; to find it, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM&apos;s notes are kept:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  the VM&apos;s SMBIOS UUID, its tags, and a line added to its notes that records the owner</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine&apos;s Talos API still responds</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remove the extension, or choose a version of Talos that has it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>give each castle a folder of its own, or set secrets.bundle to a different file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 exists, but the API token cannot see it. It may be the machine %2, and still have that machine&apos;s address and data. If so, %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore the file with the cluster&apos;s age identity from Git, or create a new identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n Git commit(s) of yours</source>
        <translation>
            <numerusform>%n Git commit of yours</numerusform>
            <numerusform>%n Git commits of yours</numerusform>
        </translation>
    </message>
    <message>
        <source>the cluster&apos;s secrets already exist</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>secrets created and encrypted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Uncordon the node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the machine that runs those pods has failed, mark it out of service</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is saved on this computer, but not in the Git repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) listed in the castle&apos;s volume list file</source>
        <translation>
            <numerusform>%n volume listed in the castle&apos;s volume list file</numerusform>
            <numerusform>%n volumes listed in the castle&apos;s volume list file</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) reserved for restoring from backup</source>
        <translation>
            <numerusform>%n volume reserved for restoring from backup</numerusform>
            <numerusform>%n volumes reserved for restoring from backup</numerusform>
        </translation>
    </message>
    <message>
        <source>the backup target has backups of PVCs that are not in the volume list %1, so these PVCs are not restored and start empty: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster is destroyed, but the file that records its cloud deployment could not be updated: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Kubernetes API at %1 cannot carry out the request now; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The deploy key has not been created yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The test of the deploy key failed: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>nothing was stored in the key store</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Website files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Container image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cluster&apos;s age key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: missing from the key store.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: saved in the key store, not tested.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sign in to AWS with: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see why the AWS CLI failed, run: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the AWS resource is set up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no credentials entry “%2”; %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The groups use different Talos images, so the file name must identify the image to upload. Save %1 as %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>run “pvesm status” on that host to see why the storage is not active</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>allow the content type with “pvesm set %1 --content %2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set up the device in Proxmox under Datacenter, Resource Mappings, or place the machine on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>if the bridge is a VNet, the privilege SDN.Use on /sdn/zones/ZONE/%1 is missing; find its ZONE under Datacenter, SDN, VNets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create the pool with “pveum pool add %1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>switch the host on, or place its machines elsewhere</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>upgrade Proxmox VE to 8.4 or later, or set image: auto to install Talos from the ISO</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>under Datacenter, Options, set User Tag Access to “free”, or to “list” with these tags among its Predefined Tags; none of them may be among the Registered Tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template&apos;s clones would not get their IP addresses; remove the setting with “qm set %1 --delete cicustom”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>set “template” to the VMID of the template to use: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the process environment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the value is not valid base64</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>SOPS can only encrypt a YAML mapping without a key “sops”; rename that key</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the SOPS file is also encrypted for keys that are not age keys, which would lose access; edit it with sops</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>a value in the SOPS file is not text; decrypt the file with sops itself</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot carry out the request in its present state; wait and try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>(this backup may belong to another cluster)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To list all machines and pods that have resource usage data, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No kubelet reports resource usage.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The log stream resumed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Added the image %1 to the lab&apos;s registry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the pending changes first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>3 of 3: destroy the old cluster %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the backups of all volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restore a PVC from the backup of a given day</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Take an etcd snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd from the newest available data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Recover etcd from a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the maintenance from cron, with keys from environment variables</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A maintenance task failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the number of workers to four</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the list of a network&apos;s DNS servers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a castle from a folder of Talos configs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import from the machines of a running cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the Talos configs and Flux manifests into a folder</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export a deployed castle as an OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export a castle that has no VMs yet as an OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Export the diagram without addresses, so that it is safe to publish</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>From cron, destroy the cluster when metadata.lifetime has passed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster was destroyed, or --expired was given and its lifetime has not ended yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the available Talos and Kubernetes upgrades</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Estimate the cost at the provider named “cloud”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the cluster to the provider named “cloud”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the public SSH key that Flux uses for Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make Flux apply the latest commit now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reconcile all Flux Kustomizations</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Compare all Flux Kustomizations with Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the castle&apos;s Flux repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check one cluster&apos;s folder in a local clone of a Flux repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume all suspended Flux Kustomizations</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry failed TLS certificate orders</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry failed certificate orders after you corrected a DNS record</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request one TLS certificate again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the cluster&apos;s problems</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Keep watching the cluster&apos;s health</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster&apos;s health could not be checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has a problem that needs attention, or the castle is not deployed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the cluster&apos;s events of the last week</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the last 20 events of the application “blog”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the current CPU, memory and disk usage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show one machine&apos;s resource usage over the last day</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write an archive to attach to a bug report</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow the backup keys to be sent to a second S3 endpoint</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the key store entry “backups”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create your age identity in the system keychain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create your age identity in a passphrase-protected file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the public key of your age identity</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the age identity with which Flux decrypts secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Import the Talos secrets from a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the cluster&apos;s Talos secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Simulate a new image version of the application “blog”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>End all simulated faults</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set the simulated AWS quota to five vCPUs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a simulated VM that occupies VMID 420</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run “tofu plan” against the simulated lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Let the pods of a stopped VM move to other nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Mark a node out of service when you know that its unreachable host is off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scale the workload “blog” to three pods</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Open a shell in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run one command in a pod</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>You stopped the port forwarding.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the kubeconfig to a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a talosconfig that gives read-only access for a day</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the commands that create Castello&apos;s Proxmox API token</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the commands that create an API token for OpenTofu</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Print the AWS IAM policy that Castello needs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Test a provider&apos;s connection and permissions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check the connection to Proxmox VE</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the stored Talos images</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show which Talos image to download</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Upload the downloaded Talos image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the Talos images that the castle does not use</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy the sample castle in the simulated lab</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create a castle file from the built-in sample</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Check a castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kustomizations that were not checked (they use another source, or their path contains a variable): %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  objects that are missing, because Flux does not apply them: %1. Deploy again, or restore the files that were removed from the workloads repository</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  upgrade available: %1 %2 (versions.%3 is %4)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, assigned before the group was renamed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no ID yet; “Save as” assigns one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connection of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removing this connection from the diagram also removes the setting below.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A note or frame is part of the diagram only. Press F2 on the canvas to edit its text.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>on %1; the image is shared, so it stays after a destroy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>File not saved to disk yet: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No difference: the file %1 matches the text shown here.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the castle file: “%1”, line %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adopt this VM into the castle? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>image deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  the certificate was issued for other names: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this step was already completed in the meantime</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Most likely cause: %1 %2</source>
        <comment>cause, remedy</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n of the remaining steps depend(s) on a failed step.</source>
        <translation>
            <numerusform>%n of the remaining steps depends on a failed step.</numerusform>
            <numerusform>%n of the remaining steps depend on a failed step.</numerusform>
        </translation>
    </message>
    <message>
        <source>Diagram li&amp;nes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The load balancer pool must be one address range, or one IPv4 range and one IPv6 range</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the custom resource to another Kustomization that depends on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This field must not be empty</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reset %1 of %2 to the default</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A YAML key is not a string</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes in the disk&apos;s name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard the pending addition of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Discard the pending removal of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This resource no longer needs attention.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the simulated failure caused no downtime.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the application stayed available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the application was unavailable for %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: etcd is lost on every control plane, and recovered from a snapshot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: every host reboots, with new DHCP leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health check: reported the simulated failure after %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Health check: reported no new problem during the simulated failure.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the error that Flux reports, then reconcile</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The certificate expires in %n day(s).</source>
        <translation>
            <numerusform>The certificate expires in %n day.</numerusform>
            <numerusform>The certificate expires in %n days.</numerusform>
        </translation>
    </message>
    <message>
        <source>Check the resource&apos;s events and logs for the cause.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the problem reported for the provider first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause of the failed VM start, set the VM&apos;s HA state to disabled, and deploy. The events show why the start failed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Machine %1 runs without this Talos service.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the failed control plane back before another one is restarted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes objects of the kind that cannot be listed are not shown, or are shown with their last known status.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the error that Flux reports; Flux tries again within five minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New images of the app %1 are not deployed automatically.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Pods that use the volume: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the machines that are down back online; do not destroy them, they hold the volume&apos;s data.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>volume last backed up %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the scheduled maintenance now to see which of its tasks fails. A cron job can run the maintenance while Castello is closed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Once the certificate has expired, the cluster rejects clients that use this kubeconfig or talosconfig; Castello itself does not need the file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the machines that are down back online; otherwise Kubernetes starts the pods on other nodes after five minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM has the ownership tags of one of the castle&apos;s machines, but no deploy created it, as with a manual copy; to keep the VM for yourself, remove these tags</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM&apos;s SMBIOS UUID differs from the one in its description, as with a manual clone; to keep the VM for yourself, remove the ownership tag and the ownership line in its description</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM&apos;s ownership tag was removed. To keep the VM for yourself, also remove the ownership line from its description</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume was last backed up %2; data written since then is lost</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine was removed from the castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s files are pushed to the infrastructure repository, with the secrets encrypted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the VM with the volume&apos;s data is lost, delete the PVC or restore it from a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machine&apos;s log shows why the Talos upgrade was rolled back</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These volumes lose all data that is not in a backup: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This computer has no record of the last deploy, so Castello cannot tell which endpoints are new.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The applications are down while the cluster moves to another provider, until they start there.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>add a CNAME record for the load balancer. Its DNS name changes with each redeploy; set elasticIps for a fixed address</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the network is a VPC (%1) in one availability zone; each machine keeps its address and also gets a public one</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the network is a VPC (%1) with a subnet in each availability zone; AWS assigns the addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS sees your public address, so an access list with only private networks would lock you out; add that address, like 203.0.113.7/32</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The IPv6 network %1 cannot reach a VPC that has IPv4 only</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On AWS, Castello needs at least Talos v1.13 and version contract (config format) v1.10; use these versions or later ones</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1. This cost estimate excludes %2, whose price Castello does not know</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>volume data cannot be moved to the cloud: the NFS backup target is in your own network, so the cloud deployment has no backups. Use an S3 bucket</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Git repository must be reachable from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unchanged in the cloud deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Needs your action for the cloud deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM&apos;s resource pool is %1, but the castle specifies %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>existing VMs (%1) keep the old value of a setting: %2. Change them in Proxmox; only new VMs get the castle&apos;s value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This setting has no effect without a VM template</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The overlapping subnet is %1 (set in the file or by default), and its last address is %2. The subnet %3 is free.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1” or “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The load balancer pool %1 is not in any of the castle&apos;s networks</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use lowercase letters, digits and dashes in the PVC&apos;s name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use letters, digits and underscores in the variable&apos;s name, and do not begin with a digit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the variable from either the application&apos;s env or its secrets.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the variable from env to secrets, where its value is the name of a key store entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the amount of CPU in millicores, such as 250m.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use the lowercase image name %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until the application&apos;s first image is published, a placeholder web server runs, and it listens only on port %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Until the application&apos;s first image is published, a placeholder web server runs, and it fails the health check on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a name of up to %1 lowercase letters, digits and dashes, starting with a letter.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write a host name, without https:// and without a path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>When the Let&apos;s Encrypt staging certificate has been issued, set issuer to production.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The backup credentials must name a key store entry that starts with “backups”; store KEY-ID:SECRET in it with “castello secret set backups”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a name of up to %1 lowercase letters, digits and dashes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The chart&apos;s credentials must name a key store entry that starts with “registry”, such as registry-charts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store the secret Helm values in an encrypted Secret under apps/, and refer to that Secret in the values.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The alert webhook must name a key store entry that starts with “alerts”; store the webhook URL in it with “castello secret set alerts”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add the extension %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Disk images and upgrades ignore the installer image and kernel arguments that this Talos patch sets; use the keys extensions and kernelArgs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The address %1 belongs to %2, but is also inside %3; no machine uses this address yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use other IP addresses in the setting “%1”, or correct the setting “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Store the token under another name in the key store. If you did not write this castle, do not trust it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove the password or token from the URL and revoke it. Store a new one with “castello secret set NAME”, and set credentials to that name.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Use a name of lowercase letters, digits and dashes, starting and ending with a letter or digit.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Of the two machine groups with the same id, give the one that was never deployed another id.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploys still work, but they do not write the OpenTofu project.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Label names and values can have up to 63 letters, digits, dashes, dots and underscores; a name can have a domain as its prefix.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Each machine gets a /%1 of the pod subnet for its pods.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Data disks are not encrypted with the Talos config format v1.9; raise versions.contract, or turn off disk encryption</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the setting to a Talos patch with “apiVersion: v1alpha1” and “kind: %1”, or keep an older version of the Talos config format (versions.contract).</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place %1 on host %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The server&apos;s credentials must name a key store entry that starts with “registry”; store USER:PASSWORD in it with “castello secret set registry”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Talos config format %1 (versions.contract) is not supported; Castello supports v1.%2 to v1.%3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos %1 does not understand machine configs in the newer format %2 (versions.contract)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn is untested with this version of the Talos config format (versions.contract); v1.13 is the safe choice.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To get the PVC&apos;s old data back, restore its backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is one of %1 etcd members</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has left etcd; %1 members remain</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>fetching the Git repository %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kustomization is ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the control plane is stable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes API responds at %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node is Ready</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is no longer a Kubernetes node</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node is drained</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node stays cordoned, because it was cordoned manually</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node is schedulable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the node is schedulable again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is no longer the machine %2, or may not belong to this cluster, so it was not changed. Check the VM and plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine already has its Talos config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is applying the config that an earlier run sent</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine accepted its Talos config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine at %1 is ready for its Talos config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine runs Talos %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine will apply its new config at the next boot</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has its new Talos config</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>another VM is also tagged as the machine %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the VM&apos;s disks must match the castle file, because adoption never changes disks (%1: found %2, expected %3); add or enlarge them manually</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 was tagged as the machine %2, but Castello does not recognise it as that machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To see the cause of this error, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM becomes the machine %1. Its disks are not changed. These settings change:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The VM&apos;s host %1 reports that the VM is stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The HA manager has fenced the VM&apos;s host %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster %1 is powered off and still has its data. To abandon the move to another provider, run %2, delete %3 if it exists, then run %4.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the clusters %1 and %2 both have machines, each with its own data. Destroy the cluster that you do not need, and repeat the move to another provider. To destroy %1, run %3; to destroy %2, run %4</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the new cluster %1 does not have the data of the PVC %2, so the remaining resources of the old cluster %3 are not destroyed. Destroy %1 (%4) and repeat the move of the cluster; or, if that data is not needed, destroy %3 (%5)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the remaining resources of the old cluster %1 are not destroyed, because these Ingress hosts fail on the new cluster %2: %3. Fix them and repeat the move of the cluster. If you do not need these hosts, destroy %1 yourself (%4), then repeat the move to finish it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster %1 has no machines, so there is nothing to move to another provider; run a deploy to create %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volumes of %1 cannot be moved to another provider without components.backups and an S3 bucket. Add that setting and deploy, or move with --without-data and lose the volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the move of the cluster to another provider stopped because a step is still pending although it has run; run the move again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To abandon the move to another provider and restart the applications, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The move of the cluster to another provider is not finished; run the same command again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload&apos;s pods are replaced according to its update strategy, usually a few at a time.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The workload has one replica, so it may be unavailable while that pod is replaced.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the workload&apos;s replicas from %1 to %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Evict the node&apos;s pods, as their disruption budgets allow; pods without a controller stay</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Effect on the cluster while the machine is down: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The node&apos;s pods are terminated immediately and start on other nodes, with their volumes. When the machine is back, run a deploy or uncordon it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The restart of the machine was stopped; restart it again, or deploy, to finish it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To remove dead etcd members and create the missing machines, run a deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the machines with a deploy, then run the etcd recovery again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cluster %1 is destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add my age key to the castle&apos;s operators</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changes to be pushed to %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the secrets belong to this castle, change their recipients with sops, or run this command while the cluster is up</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; the castle&apos;s files are stored in the Git repository %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1; the castle&apos;s files are not stored in Git: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is prepared for the upgrade to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kubernetes component is ready and runs version %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n Kubernetes object(s) applied</source>
        <translation>
            <numerusform>%n Kubernetes object applied</numerusform>
            <numerusform>%n Kubernetes objects applied</numerusform>
        </translation>
    </message>
    <message>
        <source>Fix the cause of this error and deploy again. To find the cause, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine is up to date</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machine has no Longhorn disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>according to the file %2, the volume of the PVC %1 is in use in another cluster of this castle, and two clusters would mix up its backups. If that cluster has been destroyed, delete that file. If it is still running, delete %3: a deploy then starts with empty volumes, and a move of the cluster to another provider transfers the data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the backup target is available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volume already exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud location of this plan is %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the machines were destroyed, but the cluster&apos;s resources that are listed above still exist.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the DNS record of %1 at your tunnel.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your age key is stored in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Age key backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS cannot find the resource for the operation %1: it was deleted, or is too new to be visible. Plan again in a minute.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This AWS account is not enabled for the operation %1 in %2; enable it in the AWS console.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the AWS resource is deleted</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox task %1 %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>volume %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>available names: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>free a PCI or USB device first, add one to the resource mapping, or place the machine on another host</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The privileges of the user %1 are not changed, and its token cannot have a privilege that the user lacks. A token of a user dedicated to Castello, such as castello@pve!app, has every privilege granted to it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>granting privileges on the required Proxmox permission path would replace those that %1 inherits from a parent path; use a token of a user dedicated to Castello, such as castello@pve!app</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>with this clock difference, certificates would be rejected as not yet valid or expired. Synchronize both clocks: run “timedatectl set-ntp true” on this computer, and “chronyc tracking” on the host to see its offset</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>importing a disk image is faster than installing from the ISO; allow it with “pvesm set %1 --content %2”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>importing a disk image is faster than installing from the ISO, and needs Proxmox VE 8.4 or later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>provider %1 does not let the token set these tags: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>create a template from a Talos disk image (nocloud) with a cloud-init drive, correct the template&apos;s name, or remove the template setting so that Castello downloads an image</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 is no longer the machine %2, or Castello cannot confirm that it belongs to this castle, so the VM was not changed. Check it in Proxmox and plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this field has no value</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>creating the Talos secrets</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The import of the cluster was stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move %1 in the diagram</source>
        <comment>undo</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Move %Ln item(s) in the diagram</source>
        <comment>undo</comment>
        <translation>
            <numerusform>Move %Ln item in the diagram</numerusform>
            <numerusform>Move %Ln items in the diagram</numerusform>
        </translation>
    </message>
    <message>
        <source>connected in the diagram by an arrow to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--for accepts only “tofu” (OpenTofu)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>use --to to specify the destination, which must be one of the castle&apos;s providers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backed up the PVC %1; the backup&apos;s name is %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The first “tofu apply” imports %n existing machine(s).</source>
        <translation>
            <numerusform>The first “tofu apply” imports %n existing machine.</numerusform>
            <numerusform>The first “tofu apply” imports %n existing machines.</numerusform>
        </translation>
    </message>
    <message>
        <source>Value of the secret %1 (not shown):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stored the secret in %1 as “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Removed the secret “%1” from %2.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Saved the client configuration to %1, readable only by you.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This setting of the simulated AWS applies until you run “castello lab reset”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The simulated host %1 is powered off and will stay off.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>The simulated host %1 is powered off; it will start again in %n second(s).</source>
        <translation>
            <numerusform>The simulated host %1 is powered off; it will start again in %n second.</numerusform>
            <numerusform>The simulated host %1 is powered off; it will start again in %n seconds.</numerusform>
        </translation>
    </message>
    <message>
        <source>1 of 3: back up the old cluster %1, and switch its machines off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>1 of 3: switch the machines of the old cluster %1 off</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>2 of 3: deploy the new cluster %1, and restore the backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>2 of 3: deploy the new cluster %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: the cluster was moved to the other provider, and now runs under the name %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All maintenance tasks that were due succeeded.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Migrate the VM of worker-2 to host2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Move the cluster and data to another provider</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has moved to the other provider.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster matches the Git repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster differs from the Git repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The status was shown. Problems in the status do not change the exit code.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up Proxmox VE and AWS</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The checks of the provider found no error.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A check of the provider failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deploy your castle in the simulated lab, 60 times faster than real time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the changes that are not deployed yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The plan could not be computed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>resource that was not deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Estimated time on a new cluster from the start of Flux until each of these applications responds:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, after its dependencies %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Add --all to list %n more pod(s).</source>
        <translation>
            <numerusform>Add --all to list %n more pod.</numerusform>
            <numerusform>Add --all to list %n more pods.</numerusform>
        </translation>
    </message>
    <message>
        <source>the VM ID is shown when the run has ended</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n in this castle</source>
        <comment>machines</comment>
        <translation>
            <numerusform>%n in this castle</numerusform>
            <numerusform>%n in this castle</numerusform>
        </translation>
    </message>
    <message>
        <source>version %1 is available</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>production issuer</source>
        <comment>issuer of certificates</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>staging issuer</source>
        <comment>issuer of certificates</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>contents not read yet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>secrets are created once, and stored encrypted next to the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>etcd is bootstrapped once, on machine %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Change the castle anyway</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Will be deleted: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Closes the review, and shows the changes of %1 in the Code view</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>AWS CLI profile, instead of keys</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete these Talos images? Type yes:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Download the missing Talos image from the URL above, then upload that exact file to the hosts with this command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No Talos image is missing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Other Talos images are still missing; run this command again without a file to list them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Listing the images on the hosts…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>not used by this castle</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>All steps are done, but verification of the result failed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Review the new plan and run it: it shows what differs from the castle.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume continues the deploy from where it stopped; Destroy removes the existing resources.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resume continues the run from where it stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make sure the provider is reachable, then Retry: the run continues from where it stopped.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Fix the cause, then Retry: the run continues from where it stopped, and repeats nothing.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Retry starts the simulated lab again. The lab is then empty, so everything is created again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The generated files are in %1. Their secrets are those of the simulated lab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The generated files are in %1. Those with secrets are encrypted with SOPS.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Moving cluster %1 to another provider, stage %2 of 3: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The move of the cluster to another provider did not finish. Start it again to continue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster now runs on the new provider, under the name %1. Choose that provider as the target in the top bar to see it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter the name of the key store entry.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The PVC has a backup, but is not yet in the list of volumes that a redeploy restores.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No service stays reachable</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello derives each machine&apos;s IPv6 address from its IPv4 address. Give the group another range, or give your router another IPv6 address.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>unless a firewall is responding for that address, free it or choose other addresses</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 cannot be written, so the generated files cannot be compared with this deploy later</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>locked by Proxmox (%1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One castle for both providers</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no zone redundancy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no host redundancy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>keep %1 backups</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>ready about %n min after Flux is installed</source>
        <translation>
            <numerusform>ready about %n min after Flux is installed</numerusform>
            <numerusform>ready about %n min after Flux is installed</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster %1 does not expire until %2, so it was not destroyed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>  the cluster&apos;s lifetime (metadata.lifetime) ends on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no VM yet; it will get the %1 %2 if that is free</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cras&amp;h a machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>F&amp;ill a machine&apos;s disk</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give &amp;machines new DHCP leases</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello no longer generates these files, and did not delete them: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn keeps the same number of replicas; volumes in the cloud start empty unless you transfer their data from the on-premises cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the on-premises cluster and its cloud deployment use the same backup bucket; the command “move” transfers the volume data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the command “move” transfers the volume data between the on-premises cluster and its cloud deployment, if the S3 endpoint %1 is reachable from the internet</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the cloud deployment uses the path %1, and its own folders named %2, in the same Git repository as the on-premises cluster</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Adapted by Castello for the cloud deployment</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A cluster cannot have machines both on your own hosts and in a cloud. Keep all groups on your hosts; “--provider %1” deploys a separate copy of the cluster in the cloud.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run the generate command, and add the patches that it writes to the Kustomization “apps” in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the data of this castle&apos;s volumes is stored in another cluster, according to %1, and this deploy creates a second cluster. Choose the target with --provider, or transfer the data to the other provider with the move command</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the template %1 on %2 has the wrong disks: %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An AWS region where the same castle can be deployed, in addition to your own hosts or instead of them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the DNS records of your applications back to the on-premises cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A failure drill can start only when everything is up. See Health for the components that are down.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 were up at the worst point; degraded for %3.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, quorum</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Flux reconciles %n Kustomization(s)</source>
        <translation>
            <numerusform>Flux reconciles %n Kustomization</numerusform>
            <numerusform>Flux reconciles %n Kustomizations</numerusform>
        </translation>
    </message>
    <message>
        <source>Apps</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Charts</source>
        <comment>Helm</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Metrics</source>
        <comment>palette</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 failed</source>
        <comment>machines of a group</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn disk: %L1 % used</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: power cut on %1, for %2 of lab time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: crash of %1, for %2 of lab time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: full system disk on %1, for %2 of lab time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No values are set, so the chart uses its defaults.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Values that are set: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 applies. Tab indents; to leave the editor, press Escape, then Tab.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source># For example:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring the machines that are down back online, or mark them as out of service. A pod with a ReadWriteOnce volume does not move by itself.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No backup yet: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a machine to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changed,changed files,changes,diff,yaml,generated</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>remove</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the newest data of volume %1 was on %2, for which no VM was found. Longhorn continues with the older replica on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>running, API is down</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an example. Enter the URL of your own repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without a backup, losing this computer means losing the cluster&apos;s secrets. The backup is not encrypted, so keep it on another device.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The system keychain is missing or locked. Unlock it, or keep your secrets in a file with a passphrase.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Ages are in lab time, which runs faster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>power,power failure,power cut,outage,crash</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n node(s) will be deleted.</source>
        <translation>
            <numerusform>%n node will be deleted.</numerusform>
            <numerusform>%n nodes will be deleted.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: enter its access token under “Other secrets”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1: test the connection to send the token to this server.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Access token that can push to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The gateway %1 does not respond, so the scan proves nothing. A deploy works only if this computer can reach the machines in %2. If your network has other addresses, edit them.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Edit the versions, to upgrade Talos or Kubernetes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>setup,set up,token,secret,credentials,age key,deploy key,git,ssh</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backup is overdue</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cut off</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Expired</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM is missing</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>HA gave up</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host is offline</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Cannot be listed</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A member is down</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Nearly full</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No backup job</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No matching tag</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No quorum</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not in the volume list</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not registered</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Not renewed</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Offline</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Overdue</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Paused</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Request refused</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Scaled to 0</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stuck</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos is unreachable</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unavailable</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Unreachable</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Status unknown</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replicas are missing</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No usable replica</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;nd the drill</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Repairs the simulated failure now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key %1 has read and write access.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The key %1 has read access.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If the machine has just started, wait. Otherwise open the VM&apos;s console; if Talos is hung, restart the VM.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is an example, which is fine in the lab; use an image in your own registry account before a real deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Back up now</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 denied access; save an authorized token in the key store, and set the repository&apos;s credentials to the name of that entry</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reason for the downtime of %1: a pod with a ReadWriteOnce volume waits for its failed machine.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Reason for the downtime of %1: all pods of a Deployment were on the failed machines. Kubernetes replaces such pods after five minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Duration: you ended the failure early, so its effects may be smaller.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>None, but all applications stop</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The nodes cannot reach a backup server at a loopback address; use the server&apos;s address in your network</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>After the first push, make the image of %1 public, or give the application a registry login.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Creates a simulated VM that is not managed by Castello. Use it to see that a deploy or destroy leaves other VMs alone. A new lab gets its hosts with the first plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) failed</source>
        <translation>
            <numerusform>%n volume failed</numerusform>
            <numerusform>%n volumes failed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) degraded</source>
        <translation>
            <numerusform>%n volume degraded</numerusform>
            <numerusform>%n volumes degraded</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workload(s) failed</source>
        <translation>
            <numerusform>%n workload failed</numerusform>
            <numerusform>%n workloads failed</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n workload(s) degraded</source>
        <translation>
            <numerusform>%n workload degraded</numerusform>
            <numerusform>%n workloads degraded</numerusform>
        </translation>
    </message>
    <message>
        <source>Control plane on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Worker on %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kubernetes endpoint (set one of these)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result: unavailable for some time: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>check this computer&apos;s internet connection; without one, set sources.imageFactory to your own, or upload the image from a file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No other device responds. Keep these addresses out of your DHCP range: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The machines are connected to these networks: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos config of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Failure drill: cut the power of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this computer cannot reach factory.talos.dev</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Your switch must carry VLAN %1 between the hosts; otherwise, change or remove the network “%2”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the encrypted file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Result: every listed component stayed available.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory responds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Enter a domain that you own, such as mydomain.net, without https:// or a path.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn does not use that network.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>On a plain SSH server, add it to the authorized_keys file of an account that is limited to this repository.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>In the last test, the server denied access with this key.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>impact,check the impact,reboots</source>
        <comment>search words</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>An age key encrypts the cluster&apos;s secrets, so that they can be kept in Git. Create one, unless you already have a key for this castle to import.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Add a new group: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The image of %1 is built from a separate Git repository that holds your Hugo site (“hugo new site” starts one). “Write the Hugo files…” adds a Containerfile and a build workflow to your copy of it. Then push to %2. Skip this if you already did.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>This image is missing on %1:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>all volumes start empty, because no earlier backup is on record (Castello records backups in %1)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The Image Factory could not be queried: %1.
A deploy needs its Talos image. Restore the connection, or upload the image from a file.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The backup %2 was verified on %1. It is not encrypted, so keep it on another device.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up the workloads repository first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Set up the age key first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Connect to your server. The castle names %1, for which the key store has no credentials.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Castello stores your secrets in %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VMs: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Copy its URL</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Empty until you publish your Hugo site</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The lab does not create the volumes of Helm charts: %1. A real cluster does.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn upgrades the engines of existing volumes, one per machine at a time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn&apos;s network policies are removed, because they block volumes with Cilium</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Traefik&apos;s pods are restarted: Traefik now runs on two machines</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Grafana is restarted and gets a volume; export its saved dashboards first, because it loses them one last time</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Flux&apos;s image updates no longer start CI workflows</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Allow Longhorn to write to the backup target, then start a backup</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backup</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>rebooting</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for its turn</source>
        <comment>state of a machine</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 of %2 hosts are offline</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The hosts may have lost their quorum.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Bring enough of the hosts back online.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without quorum, no VM can be started or changed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The provider no longer lists the host %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Place the machine on another host in the castle, and review the plan.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If this service has never started, Talos reboots %1 after 70 minutes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Host not listed</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Hosts offline</source>
        <comment>health</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The replica on %1 has stopped, and Longhorn does not rebuild it while that node is cordoned.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>A replica has failed, and no rebuild is running. Longhorn may wait ten minutes, or until a detached volume is used.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn&apos;s instance manager does not run.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn cannot attach, back up or restore volumes on %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn has not read the backup target yet.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If this lasts, check Longhorn&apos;s pods and instance managers.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes cannot be backed up or restored until it has.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s subnet has changed: %1 runs at %2, which is in none of its networks. A running cluster cannot move to another subnet. Restore the old subnet; to move, destroy the cluster with a last backup, change the subnet and deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 (%2 in Git, %3 in the castle)</source>
        <comment>a field and its two values</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Make the castle and Git agree, or choose a side. To keep the values in Git, deploy with “--resolve git”. To use the castle&apos;s values, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>conflict in Git, so the castle&apos;s change is not applied: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the castle&apos;s change replaces the edit in Git: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the edit in Git is kept, and the castle&apos;s change is not applied: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the deploy applies all other changes, and then fails until the conflicts are resolved</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an edit in Git overrides the castle: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>edits in Git override %n more field(s)</source>
        <translation>
            <numerusform>edits in Git override %n more field</numerusform>
            <numerusform>edits in Git override %n more fields</numerusform>
        </translation>
    </message>
    <message>
        <source>its VM already exists, and is only completed</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume&apos;s final backup was made %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1, the volume is left behind; it keeps its data, but no application uses it</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n conflict(s) in Git must be resolved.</source>
        <translation>
            <numerusform>%n conflict in Git must be resolved.</numerusform>
            <numerusform>%n conflicts in Git must be resolved.</numerusform>
        </translation>
    </message>
    <message>
        <source>the Kubernetes API server may restart</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) with a final backup</source>
        <translation>
            <numerusform>%n volume with a final backup</numerusform>
            <numerusform>%n volumes with a final backup</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) left behind</source>
        <translation>
            <numerusform>%n volume left behind</numerusform>
            <numerusform>%n volumes left behind</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is cordoned, so Longhorn builds no replica there, and the deploy may wait for that</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these volumes have their only replica on %1, and are unavailable while it restarts: %2. Stop their pods on other machines first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the API endpoint changes to %1; the pods&apos; tokens stay valid, because the cluster keeps %2 as their issuer. Export your kubeconfig again afterwards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the volumes that are left behind still use disk space</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To list, attach or delete them after the deploy, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these volumes start empty: %1. They do not get the data of %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>If you renamed an application or a volume, attach the old volume after the deploy</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n volume(s) replaced by empty ones</source>
        <translation>
            <numerusform>%n volume replaced by an empty one</numerusform>
            <numerusform>%n volumes replaced by empty ones</numerusform>
        </translation>
    </message>
    <message>
        <source>The data stays in these volumes, which no application uses afterwards: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The final backup of the volumes exists.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn&apos;s volumes keep their data. Other data on these disks is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Or remove the host from the Proxmox cluster (pvecm delnode), and delete its folder in /etc/pve/nodes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without an NVIDIA GPU, %1 makes the machines of “%2” reboot every 70 minutes; use it only in groups with a GPU</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>One core is too little for Longhorn and Flux on %1; give it two cores</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Change the address of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>Change the addresses of %n machine(s)</source>
        <translation>
            <numerusform>Change the address of %n machine</numerusform>
            <numerusform>Change the addresses of %n machines</numerusform>
        </translation>
    </message>
    <message>
        <source>Release the spare addresses of %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos does not send NTP through an HTTP proxy, and waits for the time; set “ntp” of a network, or allow NTP in your firewall</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Without its config, %1 makes the machines of “%2” reboot every 70 minutes; add a Talos patch of kind ExtensionServiceConfig with the name %3, or remove the extension</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the conflicts were resolved in Git</source>
        <translation type="unfinished"></translation>
    </message>
    <message numerus="yes">
        <source>%n change(s) of the castle conflict with edits in Git and were not applied</source>
        <translation>
            <numerusform>%n change of the castle conflicts with edits in Git and was not applied</numerusform>
            <numerusform>%n changes of the castle conflict with edits in Git and were not applied</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 is suspended, so Flux does not apply its changes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the Kustomization is suspended</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the machine to register; the Ready node %1 has the system UUID of another machine</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn builds no replica on a cordoned node. Uncordon it; this wait then continues</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The application will no longer see data written after the backup. That data stays in the volume %1, which is listed among the volumes that are left behind.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Attach %1 to %2</source>
        <comment>volume, PVC</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The application will no longer see its present data. That data stays in the volume %1, which is listed among the volumes that are left behind.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the volume %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the Longhorn volume %1 (%2), with its PersistentVolume and PVC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The volume has no backup. Its data is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Its backups are kept. Data written since %1 is lost.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the pod network, kube-proxy and CoreDNS to run without restarts</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is drained, so Longhorn may not read its backup target until the node is uncordoned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for %1 to be bound to its new volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not bound to its new volume, because a pod that uses it does not terminate. Make sure that the pod terminates, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>its backup was stopped after the failure of another volume</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is in use; remove it from the castle or from Git, and deploy first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no volume %1, and no volume is left behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>there is no volume %1; these are left behind: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not a PVC in use; deploy its application first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has no PersistentVolume or no readable data; check it in the Longhorn UI</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not fit the PVC %2. The PVC must have the same access mode and storage class, and request at most %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for Longhorn to delete %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Longhorn has not deleted %1; check that the volume is detached, and try again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the backup of %1 to start; the volume is %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>uncordoning the nodes, so that the applications start again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the change of %1 is incomplete, so the machine was left running or started again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the change of %1 is incomplete, so the node was uncordoned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may be left cordoned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may be left stopped</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 may be left stopped and cordoned</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To finish the change, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this deploy would leave %1 behind and start an empty volume, so nothing was done. Keep the old name, or add --allow-data-loss and attach the old volume afterwards</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 could not be reached through the proxy %2; check HTTPS_PROXY and NO_PROXY.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the account&apos;s vCPU quota could not be read; the cluster needs %1 vCPUs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox could not start a task; try again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>changes VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>asks the HA manager to move VM %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Point the provider&apos;s “url” at %1, or set “imageTransfer: download”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The host %1 was removed from the Proxmox cluster, but the configs of its VMs are still in /etc/pve/nodes/%1. Save the configs of other VMs that you need, and then delete that folder as root on a host.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the storage %1 is disabled, or restricted to other hosts than %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>enable it for that host under Datacenter, Storage, or use another storage</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Only if the user %1 exists for Castello, also run these without the #:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox did not say whether %1 can migrate</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 has snapshots on a storage that cannot migrate them (%2)</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>delete the snapshots of VM %1 in Proxmox first</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an HA rule keeps %1 apart from %2, which is on %3</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>choose another host, or change the rule under Datacenter, HA, Affinity Rules</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>an HA rule migrates %1 together with %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the HA manager is moving VM %1 away from %2 again, because an HA rule prefers another host. Change that rule and migrate again, or set the machine&apos;s host back in the castle file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the HA manager could not migrate VM %1 to %2; see that task&apos;s log in Proxmox</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>checking that the HA manager leaves VM %1 on %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the failed migration left disks behind: %1. %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>VM %1 was not stopped, because the Proxmox cluster has no quorum and could not change or start it afterwards; bring enough of its hosts back online</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>these hosts could not be checked for disks of VM %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>--resolve takes “castle” or “git”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>left behind</source>
        <comment>volume</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>in use</source>
        <comment>volume</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The cluster has no Longhorn volumes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Restores a backup into a new volume and restarts the PVC&apos;s pods on it. BACKUP is a backup&apos;s name or day; the default is the newest backup. The previous volume is left behind until you delete it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List the volumes, and those left behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Lists the cluster&apos;s Longhorn volumes. A volume is left behind, with its data, when you remove or rename its application, or restore a backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>List all volumes</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give a PVC a volume that was left behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Binds the PVC to the volume and restarts its pods. The PVC&apos;s previous volume is left behind in turn.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Give a renamed application its data</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete a volume that was left behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Deletes the volume with its data. Its backups are kept. A volume that is in use cannot be deleted.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Delete the volume of a removed application</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Continue although the volumes named in the plan lose their last replica or are replaced by empty ones.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Resolve conflicts with edits in the workloads repository: castle uses the castle&apos;s values, and git keeps the edits.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>To keep the cluster and start its applications again, run</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Stopped. Running the same command again destroys the cluster.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Done: %1 is destroyed, and no leftover VM, disk or other resource was found. Images are kept for the next deploy.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Backups are unknown until Kubernetes responds.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>leave</source>
        <comment>action of a plan</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the machine on %3 with %1 vCPU and %2 of memory</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The AWS credentials are valid, and no check found an error. Creating a load balancer has no dry run, and was not checked.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is destroyed. No leftover VM, disk or other resource was found.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>last backup %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Volumes left behind</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No volume is left behind. A volume is listed here after you remove or rename its application, or restore a backup.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These volumes keep their data, but no application uses them. The next step shows what changes.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Attach…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Attach to the PVC</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No PVC is in use. Deploy an application with a volume first.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>&amp;Delete…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the log of the task that destroyed VM %1 could not be read; check that its disks are gone</source>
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
        <source>The drawing shows the last readable version. Line %1: %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Line %1, column %2</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Tab indents. To leave the editor, press Escape, then Tab.</source>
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
        <source>Follows the system&apos;s light or dark theme</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Dark text on a light background</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Light text on a dark background</source>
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
        <source>The check of %1 was cancelled.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The certificate cannot be read; provide it in PEM format.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TofuCommand</name>
    <message>
        <source>Folder of the OpenTofu project</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>E&amp;xport as OpenTofu project…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Writes the castle as Terraform code that imports the existing VMs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Querying the existing VMs for the OpenTofu project…</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The OpenTofu project is in %1. Start with its README.md.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The project targets the simulated lab: in its folder, run “tofu init”, then “castello lab exec -- tofu plan”.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files were changed by hand and were not replaced: %1.</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::TopBar</name>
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
    <message>
        <source>Window mode</source>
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
        <source>Period: %1 to %2</source>
        <comment>times</comment>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Usage at %1</source>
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
        <source>Shows the last day&apos;s usage of machines, pods and PVCs.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>PVCs</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>No measurements for this kind of resource.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Kind of resource</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Sort order</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::Validate</name>
    <message>
        <source>“%1” is not a valid name in Proxmox; enter the name as Proxmox shows it</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::VerdictBox</name>
    <message>
        <source>Chec&amp;k again</source>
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
        <source>Commands that &amp;grant the missing privileges</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Proxmox VE %1 has everything that a deploy needs, and the token has the required privileges.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Run these commands as root on a host, then check again. It is safe to run them more than once.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>4  Check the requirements for a deploy</source>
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
        <source>Edit the versions</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Queries the Image Factory for new Talos releases, and shows the available upgrades</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Querying the Image Factory…</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::VmSteps</name>
    <message>
        <source>VM %1 no longer exists; plan again</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 is not an operation that Proxmox VE supports</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>waiting for the task of an interrupted run to finish</source>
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
        <source>These files are written into %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files are in %1. Commit and push them to publish the site.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Write the site&apos;s files</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Replace the file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Create the file %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show changes in the file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Changes to the selected file</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Build files for the Hugo site “%1”</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 does not look like a Hugo site: it has no hugo.toml or other configuration. These files are written into it if you continue.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The files are in %1. Create the site there with “hugo new site --force .”, then commit and push the folder.</source>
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
        <source>&amp;Back to %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rehearse the &amp;sample</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Draw a Kubernetes cluster, preview its configuration, deploy it.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>New here? Rehearse the sample: six machines start in a simulated data centre on this computer. Nothing leaves your computer, and no account is needed.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 no longer exists</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Remove %1 from this list; the file is kept</source>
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
    <message>
        <source>Main work area</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Close the sidebar</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Show the canvas</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::YamlSchema</name>
    <message>
        <source>The tag “%1” is not known here; remove it</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>“%1” does not match its tag !!%2; correct the value or the tag</source>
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
        <source>Open in Code mode</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Talos config</source>
        <translation type="unfinished"></translation>
    </message>
</context>
<context>
    <name>castello::cli</name>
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
        <source>nothing was done</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Passphrase of the key file:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the two passphrases differ; nothing was stored</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 asks for the second factor of %2: six digits, or a recovery key (not shown):</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>the output is incomplete, because it could not be written: %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>this change would make %1 invalid; nothing was written</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>%1 already exists; choose another file name</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote %1 with the castle ID %2. Change the addresses, hosts and storages to match your environment, then run: castello validate %1</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Rehearsal of %1: the machines are simulated, use the real protocols, and run at %2 times real time. Nothing leaves this computer.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>cannot ask for confirmation without an interactive terminal; nothing was done. Add --yes to go ahead</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>
Stopping as soon as the running steps reach a safe point. Press Ctrl+C again to exit immediately.
</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Repeat the passphrase for the new key file:</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>Wrote the files of %1 to %2; files with secrets are encrypted for the castle&apos;s operators.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>These files were not overwritten, because a person or another castle wrote or changed them: %1. Generate into another folder, or delete them so that they are generated again.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>The castle no longer generates these files; delete them if you do not need them: %1.</source>
        <translation type="unfinished"></translation>
    </message>
    <message>
        <source>no secret was typed; nothing was stored</source>
        <translation type="unfinished"></translation>
    </message>
</context>
</TS>
