# SPDX-FileCopyrightText: 2026 The Castello developers
# SPDX-License-Identifier: Apache-2.0
castello_add_test_program(tests_aws)
add_subdirectory(api)
castello_add_test(tst_awslife LINK castello_test_castlestage
    SHARDS 5 SWEEP survives PROPERTIES COST 20 TIMEOUT 7200)
castello_add_test(tst_awslocation LINK castello_test_castlestage)
castello_add_test(tst_awsrefusals LINK castello_test_castlestage castello_test_places)
castello_add_test(tst_awsexposure LINK castello_test_castlestage)
castello_add_test(tst_awsmove LINK castello_test_castlestage PROPERTIES COST 20)
castello_add_test(tst_awsrival LINK castello_test_castlestage)
set_tests_properties(tst_awsrival PROPERTIES TIMEOUT 3600)
