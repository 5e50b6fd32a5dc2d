namespace VaultGrid.Node;

internal static class NodeHelp
{
    public const string Text = """
        vaultgrid-node: users' own keys, in a part that is off whenever the part with the network is on

        Usage: vaultgrid-node COMMAND --dir DIR [options]

          init      make a node in DIR; DIR/node.card is for its users and platforms
            --name NAME            what users call it (the directory's name)
            --meter                tell platforms how many keys and signatures each answer holds, for billing
            --entropy DEVICE       mix this generator into all randomness, such as /dev/hwrng (the token's or the TPM's)
            --version-guard FILE   notice a store that was put back; on another volume. Keys in shares need this or a TPM
            --audit-limit MIB      the audit log takes no more; its oldest entries go (1024; at least 8)
            --adapter, --sealing-key-file, --passphrase-file, --pkcs11-module, --pkcs11-token, --pkcs11-pin-file,
            --tpm-tcti, --tpm-pcrs, --tpm-nv-index, --writable
                                   what seals the store, as in 'vaultgrid-enclave --help' (a new key file in DIR/inner)
          add       fetch work from one more platform
            --platform FILE        its card
          switch    run the cycles until stopped
            --driver KIND          process (the default), gpio, or emulated: one process, never for real keys
            --report FILE          keep its health in this file, for 'vaultgrid-relay watch-node'
          outer     run the part with the network once, if it is its turn
          inner     run the part with the keys once, if it is its turn
          status    show switch, lamp and health; exit code 1 where the node is not well
          audit     verify and print the audit log, while the switch is stopped
            --from N               begin with entry N (1)
            --folder DIR           a part of the log that was set aside or moved away
          restore   go on from a backup of DIR/inner, or without the lost guard; read docs/more/isolated-nodes.md first
                    options of init replace the stored ones, such as a path that is another on a new machine
          repair    make the card, the outer part's key and DIR/shared anew where they are lost or damaged
            --name NAME            for a card that is lost (the directory's name)
          unseal    write a key that a token or TPM keeps into a pipe: devices and platforms call this

          --every SECONDS   switch, outer: how long work is gathered unless the mailbox fills (2; at most 3600)
          --mailbox FILE    switch, outer, inner, status: the shared memory (DIR/shared/mailbox)
          --gpio DIR        switch, outer, inner, status: links to a board's lines (docs/more/isolated-nodes.md)
          --json            init, add, status, restore, repair: one JSON document; audit: one for each entry

        Exit codes: 0 done, 1 refused, 2 usage, 3 fault.
        """;
}
