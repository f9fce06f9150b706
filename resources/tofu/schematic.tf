# The Image Factory identifies a schematic by the checksum of its text, and serves only schematics that were uploaded to it.
resource "talos_image_factory_schematic" "castle" {
  count = length(setsubtract(keys(local.machines), local.left_to_castello)) > 0 ? 1 : 0

  schematic = file("${path.module}/talos/schematic.yaml")

  lifecycle {
    postcondition {
      condition     = self.id == local.schematic
      error_message = "Format talos/schematic.yaml as the Image Factory does: indent by four spaces, and use no comments."
    }
  }
}

resource "talos_image_factory_schematic" "group" {
  for_each = length(talos_image_factory_schematic.castle) > 0 ? local.group_schematics : {}

  schematic = file("${path.module}/talos/schematics/${each.key}.yaml")

  lifecycle {
    postcondition {
      condition     = self.id == each.value
      error_message = "Format talos/schematics/${each.key}.yaml as the Image Factory does: indent by four spaces, and use no comments."
    }
  }
}

locals {
  # A download looks up its schematic here, so it waits until the schematic has been uploaded to the Image Factory.
  served_schematics = merge([
    for it in concat(talos_image_factory_schematic.castle, values(talos_image_factory_schematic.group)) :
    { (sha256(it.schematic)) = it.id }
  ]...)
}
