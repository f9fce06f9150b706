# The Image Factory names a schematic by the checksum of its text, and serves none that it was not told of.
resource "talos_image_factory_schematic" "castle" {
  count = length(setsubtract(keys(local.machines), local.left_to_castello)) > 0 ? 1 : 0

  schematic = file("${path.module}/talos/schematic.yaml")

  lifecycle {
    postcondition {
      condition     = self.id == local.schematic
      error_message = "Write talos/schematic.yaml as the Image Factory does: four spaces a level, no comments."
    }
  }
}

locals {
  schematic = filesha256("${path.module}/talos/schematic.yaml")

  # The same, once the factory knows it.
  served_schematic = try(talos_image_factory_schematic.castle[0].id, local.schematic)
}
