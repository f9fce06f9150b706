# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
"""Makes the zip and the installer for Windows from a build. Both windows.sh and ./dev windows use it."""

import argparse
import re
import shutil
import subprocess
import tempfile
from pathlib import Path, PureWindowsPath

HERE = Path(__file__).absolute().parent
PLUGINS = ("iconengines/qsvgicon", "imageformats/qsvg", "platforms/qwindows", "tls/qopensslbackend")
QML_MODULES = ("QML", "QtQml", "QtQml/Models", "QtQml/WorkerScript", "QtQuick")


def setting(build: Path, name: str) -> str:
    return str(re.findall(rf"^{name}:\w+=(.*)$", (build / "CMakeCache.txt").read_text(), re.MULTILINE)[0])


def add_qt(qt: Path, programs: Path) -> None:
    files = [qt / f"plugins/{name}.dll" for name in PLUGINS]
    for module in QML_MODULES:
        files += [qt / "qml" / module / "qmldir", *(qt / "qml" / module).glob("*.dll")]
    for file in files:
        target = programs / file.relative_to(qt)
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(file, target)
    (programs / "qt.conf").write_text("[Paths]\nPrefix=.\nPlugins=plugins\nQmlImports=qml\n")


def add_libraries(programs: Path, libraries: Path, system: Path, objdump: str) -> None:
    """Copies every DLL that the programs and plugins need, directly or indirectly."""
    available = {file.name.lower(): file for file in libraries.glob("*.dll")}
    of_windows = {file.name.lower() for file in system.iterdir()}
    shutil.copy(next(libraries.glob("libssl-3*.dll")), programs)  # Qt loads it at run time
    pending = [*programs.glob("*.exe"), *programs.rglob("*.dll")]
    while pending:
        file = pending.pop()
        for name in re.findall(r"dll name: (\S+)", subprocess.check_output([objdump, "-p", file], text=True).lower()):
            if name in available:
                if not (programs / available[name].name).exists():
                    pending.append(Path(shutil.copy(available[name], programs)))
            elif name not in of_windows and not name.startswith("api-ms-"):
                raise SystemExit(f"{file.name} needs {name}, which is neither in {libraries} nor a part of Windows.")


def removal_script(tree: Path) -> str:
    """The uninstaller names each file, so that it never deletes one that the user put into the folder."""
    return "".join(f'{"RMDir" if path.is_dir() else "Delete"} "$INSTDIR\\{PureWindowsPath(path.relative_to(tree))}"\n'
                   for path in sorted(tree.rglob("*"), reverse=True))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build", type=Path)
    parser.add_argument("packages", type=Path)
    parser.add_argument("--libraries", type=Path, required=True, help="folder with the DLLs of the dependencies")
    parser.add_argument("--qt", type=Path, required=True, help="folder with Qt's folders plugins and qml")
    parser.add_argument("--system", type=Path, required=True, help="the folder System32")
    parser.add_argument("--licences", type=Path, help="folder with the licences of the dependencies")
    parser.add_argument("--sign", help="command that signs the file whose path is appended to it")
    options = parser.parse_args()

    version = setting(options.build, "CMAKE_PROJECT_VERSION")
    name = f"castello-{version}-windows-x86_64"
    options.packages.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(prefix="castello-package-") as work:
        tree = Path(work, name)
        subprocess.run(["cmake", "--install", options.build, "--prefix", tree, "--strip"], check=True, stdout=subprocess.DEVNULL)
        add_qt(options.qt, tree / "bin")
        add_libraries(tree / "bin", options.libraries, options.system, setting(options.build, "CMAKE_OBJDUMP"))
        if options.licences:
            shutil.copytree(options.licences, tree / "share/doc/castello/third-party")
        removal = Path(work, "removal.nsh")
        removal.write_text(removal_script(tree), encoding="utf-8-sig")
        definitions = {"VERSION": version, "TREE": tree, "REMOVAL": removal, "OUTPUT": options.packages.absolute() / f"{name}-setup.exe"}
        if options.sign:
            definitions["SIGN"] = options.sign
            for program in tree.glob("bin/*.exe"):
                subprocess.run(f'{options.sign} "{program}"', shell=True, check=True)
        subprocess.run(["makensis", "-V2", "-WX", "-INPUTCHARSET", "UTF8", *(f"-D{key}={value}" for key, value in definitions.items()),
                        HERE / "installer.nsi"], check=True)
        shutil.make_archive(str(options.packages / name), "zip", work, name)


if __name__ == "__main__":
    main()
