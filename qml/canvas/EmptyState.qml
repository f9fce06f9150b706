// SPDX-FileCopyrightText: 2026 The Castello developers
// SPDX-License-Identifier: Apache-2.0
pragma ComponentBehavior: Bound

import QtQuick
import Castello.Theme

/// What to do with an empty canvas, or with one whose text is no castle.
Column {
    id: root

    required property bool isReadable
    required property list<example> examples

    /// Of the kind of provider that is offered first.
    required property string providerTitle

    /// Where the text is wrong was asked.
    signal problemsWanted

    /// The hosts of a real provider were asked for.
    signal providerWanted

    /// A cluster to begin with was asked for.
    signal smallClusterWanted
    /// An example was chosen.
    signal exampleWanted(string name)

    objectName: "emptyState"
    spacing: 10

    Accessible.role: Accessible.Grouping
    Accessible.name: heading.text
    Accessible.description: help.text

    IconInk {
        anchors.horizontalCenter: parent?.horizontalCenter
        color: root.isReadable ? Theme.accent : Theme.error
        height: 44
        icon: root.isReadable ? "castle" : "error"
        width: 44
    }

    Text {
        id: heading

        anchors.horizontalCenter: parent?.horizontalCenter
        color: Theme.text
        font.pixelSize: Theme.textSize
        font.weight: Font.DemiBold
        text: root.isReadable ? qsTr("An empty castle") : qsTr("The YAML text cannot be read as a castle")
        Accessible.ignored: true
    }

    Text {
        id: help

        color: Theme.textMuted
        font.pixelSize: Theme.textSize
        horizontalAlignment: Text.AlignHCenter
        lineHeight: 1.25
        text: root.isReadable ? qsTr("Choose a starting point (Enter selects the first), or click a tile in the palette.") : qsTr("Problems shows what is wrong. Fix it in the text, and the castle is drawn here.")
        width: root.width
        wrapMode: Text.WordWrap
        Accessible.ignored: true
    }

    Row {
        spacing: root.spacing
        visible: root.isReadable

        StartButton {
            isPrimary: true
            note: qsTr("One host, three control planes, two workers")
            objectName: "smallCluster"
            text: qsTr("Small cluster")
            width: (root.width - root.spacing) / 2

            onClicked: root.smallClusterWanted()
        }

        StartButton {
            note: qsTr("Connects to your server and draws its hosts")
            objectName: "connectProvider"
            text: qsTr("From my %1").arg(root.providerTitle)
            width: (root.width - root.spacing) / 2

            onClicked: root.providerWanted()
        }
    }

    Row {
        spacing: root.spacing
        visible: root.isReadable

        Repeater {
            model: root.examples

            StartButton {
                required property example modelData

                example: modelData.name
                note: modelData.note
                objectName: "example." + example
                text: modelData.title
                width: (root.width + root.spacing) / root.examples.length - root.spacing

                onClicked: root.exampleWanted(example)
            }
        }
    }

    TextButton {
        anchors.horizontalCenter: parent?.horizontalCenter
        objectName: "showProblems"
        text: qsTr("Show the problems")
        tip: qsTr("Show the problems")
        visible: !root.isReadable

        onClicked: root.problemsWanted()
    }
}
