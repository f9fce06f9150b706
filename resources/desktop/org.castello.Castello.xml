<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-castello+yaml">
    <comment>Castello document</comment>
    <comment xml:lang="it">Documento di Castello</comment>
    <sub-class-of type="application/yaml"/>
    <sub-class-of type="text/plain"/>
    <icon name="org.castello.Castello"/>
    <glob pattern="*.castle.yaml"/>
  </mime-type>
</mime-info>
