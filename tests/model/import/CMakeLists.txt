# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test(tst_hcl LINK castello_model)
castello_add_test(tst_importcastle LINK castello_model)
castello_add_test(tst_importtalos LINK castello_model)
castello_add_test(tst_importterraform LINK castello_model)
castello_add_test(tst_newdocuments LINK castello_model)
