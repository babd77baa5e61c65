resource data {
    device /dev/drbd0;
    disk /dev/mapper/data;
    meta-disk internal;

    net {
        # A write completes only when both disks have it.
        protocol C;
        ping-int 5;
        ping-timeout 30;
    }
    disk {
        # A primary that loses its peer suspends all writes, until the handler knows that the peer cannot be promoted.
        fencing resource-and-stonith;
        c-plan-ahead 0;
        resync-rate 20M;
    }
    handlers {
        fence-peer "/usr/lib/drbd/crm-fence-peer.sh";
        after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
    }

    on store-1 {
        address 198.51.100.11:7789;
    }
    on store-2 {
        address 198.51.100.12:7789;
    }
}
