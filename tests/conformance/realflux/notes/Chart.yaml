# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: notes
description: Somebody's chart, which keeps its data in a claim
version: 1.0.0
