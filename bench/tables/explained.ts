// The disagreements with ntc-templates in which Haywire's cell is what the output shows. They are model-labelled.

/** By reason, the outputs and how many of their cells it explains. Any further disagreement counts as wrong. */
export const explained: Record<string, Record<string, number>> = {
  'the template splits one cell into several values': {
    'alcatel_aos/alcatel_aos_show_mac-address-table_R6': 2,
    'arista_eos/arista_eos_show_ip_bgp2': 270,
    'cisco_asa/cisco_asa_show_cpu_usage_detailed': 6,
    'cisco_ios/cisco_ios_show_ip_bgp': 21,
    'cisco_ios/cisco_ios_show_ip_bgp1': 4,
    'cisco_ios/cisco_ios_show_ip_bgp6': 6,
    'cisco_ios/show_ip_bgp_neighbors_advertised_routes2': 6,
    'cisco_nxos/cisco_nxos_show_bgp_vrf_all_ipv4_unicast_neighbors_routes1': 70,
    'cisco_nxos/cisco_nxos_show_bgp_vrf_all_ipv4_unicast_neighbors_routes2': 20,
    'cisco_nxos/cisco_nxos_show_ip_bgp_vrf': 6,
    'edgecore/edgecore_show_interfaces_brief': 1,
    'huawei_vrp/huawei_vrp_display_traffic-filter_applied-record': 12,
  },
  'the template joins columns, or a cell and the mark beside it': {
    'cisco_ios/cisco_ios_show_users_all': 1,
    'huawei_smartax/huawei_smartax_display_mac-address': 10,
    'huawei_vrp/huawei_vrp_dir': 10,
  },
  'the value is from another line, or the key depends on the kind of row': {
    'aruba_os/aruba_os_show_vlan': 7,
    'cisco_ios/cisco_ios_show_ip_eigrp_neighbors': 1,
    'cisco_ios/cisco_ios_show_ip_eigrp_neighbors1': 1,
    'cisco_ios/cisco_ios_show_power_status1': 20,
    'cisco_ios/cisco_ios_show_processes_cpu': 7,
    'cisco_xr/cisco_xr_show_ospf_vrf_all_neighbor': 1,
    'juniper_junos/juniper_junos_show_chassis_hardware4': 215,
  },
  'the comparison took another column than the template did': {
    'alcatel_aos/alcatel_aos_show_linkagg_port_R6': 4,
    'alcatel_aos/alcatel_aos_show_linkagg_port_R8': 3,
    'alcatel_sros/alcatel_sros_show_router_interface': 4,
    'alcatel_sros/show_port': 43,
    'cisco_xr/cisco_xr_show_ospf_vrf_all_interface_brief': 12,
    'hp_comware/hp_comware_display_bgp_peer_ipv4': 1,
  },
  'the template misses the cell, or takes its neighbour': {
    'alcatel_sros/show_port_multiline': 14,
    'cisco_nxos/cisco_nxos_show_lldp_neighbors_multiline': 5,
    'cisco_wlc_ssh/cisco_wlc_ssh_show_ap_summary_2500': 2,
    'cisco_xr/cisco_xr_admin_show_platform': 2,
    'hp_comware/hp_comware_display_interface_brief_release_60615P16': 2,
    'hp_comware/hp_comware_display_interface_brief_release_9119P17': 1,
  },
}
