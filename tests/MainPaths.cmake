# SPDX-License-Identifier: Apache-2.0
# The tests main.NAME of a plain ./check: the main path of each command, and of page, site, class, phone and Python. Each is a file
# of Scripts.cmake, or some of its cases. levels_test.py fails if a command has none.

# bezant_main_path(NAME FILE [case...]): cases of tests/functional/FILE_test.py.
function(bezant_main_path name file)
  bezant_script_test(main.${name} ${python} ${here}/functional/${file}_test.py ${ARGN} ${in_steps})
endfunction()

bezant_main_path(bench bench BenchTest.test_a_run_of_another_size_has_no_target)
bezant_main_path(club_status network/club_command ClubCommand.test_the_same_folder_starts_again_and_status_says_what_to_do)
bezant_main_path(completions_help_man commands/texts)
bezant_main_path(config_node node)
bezant_main_path(lab lab/command InitTest.test_the_printed_command_fails_the_starter_and_passes_the_solution)
bezant_main_path(light light/terminal TerminalTest.test_a_member_sees_her_money_and_pays)
bezant_main_path(mining mining MiningTest.test_a_stratum_program_mines_a_block)
bezant_main_path(network network/own_network OwnNetworkTest.test_a_first_owner_can_pay_but_no_dust_and_not_without_a_fee)
bezant_main_path(payment payment PaymentTest.test_a_person_can_pay_by_commands_alone)
bezant_main_path(replay replay ReplayTest.test_a_replay_prints_a_summary_and_a_trace)
bezant_main_path(rpc rpc)
bezant_main_path(samples samples)
bezant_main_path(serving light/server ServerTest.test_the_port_reaches_nothing_else
                 ServerTest.test_a_terminal_shows_a_code_in_black_on_white
                 ServerTest.test_a_browser_keeps_the_page_and_the_files_of_its_version)
bezant_main_path(show show)
bezant_main_path(signers network/signed Ordinary.test_the_chain_waits_for_a_quorum_and_wallets_follow_a_handover)
bezant_main_path(simulate simulate SimulateTest.test_ten_agree_and_the_supply_balances)
bezant_main_path(story visible_run)
bezant_main_path(sweep sweep SweepTest.test_each_run_equals_one_of_simulate)
bezant_main_path(up up UpTest.test_ten_nodes_agree_in_every_round)
bezant_main_path(verify verify)
bezant_main_path(wallet wallet WalletTest.test_words_restore_what_was_created)

bezant_script_test(main.run env BEZANT=$<TARGET_FILE:bezant_simulate> $<TARGET_FILE:${python}> ${here}/functional/simulate_test.py
                   SimulateTest.test_ten_agree_and_the_supply_balances ${in_steps})
bezant_script_test(main.python ${package_python} run_test documents_test.Documents.test_the_code_of_the_readme_runs
                   WORKING_DIRECTORY ${here}/python ${in_steps})
bezant_script_test(main.page ${page}/run ${page}/browser/run.test.ts ${in_steps})
bezant_script_test(main.site env BEZANT_SITE=1 ${page}/run ${page}/browser/actions.test.ts "a payment is made" ${in_steps})
bezant_script_test(main.site_files env BEZANT_SITE=1 ${page}/run ${page}/browser/files.test.ts "names in UTF-16" ${in_steps})
bezant_script_test(main.class ${page}/run ${page}/class/doors.test.ts ${main_case_of_class} ${in_steps})
bezant_script_test(main.phone ${page}/run ${page}/wallet/club.test.ts ${main_case_of_phone} ${in_steps})
set_tests_properties(main.site main.site_files main.class main.phone
                     PROPERTIES FAIL_REGULAR_EXPRESSION "# pass 0")  # no case has that name
set_tests_properties(main.page main.site main.site_files main.class main.phone PROPERTIES PROCESSORS 2)
