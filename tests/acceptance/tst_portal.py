# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""The window with the real xdg-desktop-portal and its GTK backend: the desktop's dark mode and file dialog."""

import os
import subprocess
import sys
import unittest

from realscreen import Screen, on_a_screen_of_its_own, xdotool
from workbench import Workbench


def brightness():
    """Of the window's middle, from 0 to 1."""
    return float(subprocess.run(["import", "-window", "root", "-crop", "800x500+200+150", "-format", "%[fx:mean]", "info:"],
                                capture_output=True, check=True).stdout)


class Portal(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.bench = Workbench()
        cls.addClassCleanup(cls.bench.stop)
        cls.bench.environment |= {"XDG_CURRENT_DESKTOP": "GNOME", "QT_QUICK_BACKEND": "software"}
        cls.prefer("prefer-dark")
        # The bus starts the portals when the window asks for them. GTK stays off the accessibility bus: it is slow to read.
        desktop = cls.bench.environment | {"GSETTINGS_BACKEND": "keyfile", "NO_AT_BRIDGE": "1", "GDK_BACKEND": "x11",
                                           "XDG_CONFIG_HOME": cls.bench.folder / ".config"}
        subprocess.run(["dbus-update-activation-environment", *(f"{name}={value}" for name, value in desktop.items())], check=True)
        cls.screen = Screen(cls.bench)
        cls.addClassCleanup(cls.screen.stop)
        cls.screen.find("Worker worker-1", "list item")

    @classmethod
    def prefer(cls, scheme):
        settings = cls.bench.folder / ".config/glib-2.0/settings/keyfile"
        settings.parent.mkdir(parents=True, exist_ok=True)
        settings.write_text(f"[org/gnome/desktop/interface]\ncolor-scheme='{scheme}'\n")

    def test_1_follows_the_colour_scheme(self):
        self.screen.wait("a dark window", lambda _: 0.05 < brightness() < 0.3)
        self.prefer("prefer-light")
        self.screen.wait("a light window", lambda _: brightness() > 0.7)

    def test_2_saves_by_the_desktops_dialog(self):
        self.screen.focus("Castello")
        self.screen.press("ctrl+s")
        xdotool("search", "--sync", "--onlyvisible", "--class", "xdg-desktop-portal-gtk", "windowfocus", "--sync")
        castle = self.bench.folder / "chosen.castle.yaml"
        self.screen.press("ctrl+a")
        self.screen.type(str(castle))
        # GTK drops a Return that comes while it still looks at the folder.
        self.screen.wait("the saved castle", lambda _: castle.exists() or self.screen.press("Return"))
        self.assertIn("kind: Castle", castle.read_text())


if __name__ == "__main__":
    if "--inside" not in sys.argv:
        # Root's portal could look into any process, and would mount its documents.
        sys.exit(on_a_screen_of_its_own(__file__, ["setpriv", "--bounding-set=-sys_ptrace,-sys_admin"] if os.getuid() == 0 else []))
    unittest.main(argv=sys.argv[:1])
