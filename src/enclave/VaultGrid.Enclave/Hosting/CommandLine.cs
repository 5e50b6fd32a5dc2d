using System.Globalization;
using System.Net;

namespace VaultGrid.Enclave;

/// <summary>Reads the command line: few switches, so no library stands between them and the enclave.</summary>
internal static class CommandLine
{
    /// <summary>The help.</summary>
    public const string Help = """
        vaultgrid-enclave: one node's enclave. It holds the node's keys and answers calls on a Unix socket, or over TLS.

        Usage:
          vaultgrid-enclave run --store DIR --socket PATH (--sealing-key-file FILE | --passphrase-file FILE) [options]
          vaultgrid-enclave run --store DIR --socket PATH --adapter pkcs11 --pkcs11-module PATH --pkcs11-token LABEL --pkcs11-pin-file FILE [options]
          vaultgrid-enclave run --store DIR --socket PATH --adapter tpm --tpm-tcti NAME --tpm-pcrs LIST [options]
          vaultgrid-enclave run --store DIR --socket PATH --adapter tee [--tee-ephemeral] [options]
          vaultgrid-enclave check-sandbox --store DIR --socket PATH … (the same options)
          vaultgrid-enclave preflight --store DIR --socket PATH … (the same options) [--json]
          vaultgrid-enclave probe --socket PATH [--timeout S]
          vaultgrid-enclave measure
          vaultgrid-enclave --help | --version

        Options:
          --store DIR               where the sealed store lies; made if it isn't there; open to its owner alone
          --socket PATH             the Unix socket to listen on; at most 107 bytes
          --listen ADDRESS:PORT     a TCP port in place of the socket, for an enclave in a machine of its own: 0.0.0.0:7443
          --link-key-file FILE      32 random bytes that the silo has too: the key of their TLS on that port
          --adapter KIND            what seals the store and holds the device key: software (the default), pkcs11, tpm or tee; a store stays with its own

        Software:
          --sealing-key-file FILE   32 random bytes that seal the store; mode 0600 (head -c 32 /dev/urandom > FILE)
          --passphrase-file FILE    a passphrase that seals the store (Argon2id); mode 0600, at least 12 bytes

        PKCS#11:
          --pkcs11-module PATH      the HSM's PKCS#11 library
          --pkcs11-token LABEL      the label of an initialised token
          --pkcs11-pin-file FILE    the token's user PIN; mode 0600
          --pkcs11-device FILE      a device that the library writes to, such as OP-TEE's /dev/tee0; may be repeated

        TPM 2.0:
          --tpm-tcti NAME           the way to the TPM: device:/dev/tpmrm0
          --tpm-pcrs LIST           registers of the SHA-256 bank that the store is sealed to: 0,2,7
          --tpm-nv-index INDEX      the counter that guards the store, one for each enclave on this TPM (0x01805647)
          --tpm-evidence KIND       in a confidential machine, gives the processor's evidence too: tsm (Linux's configfs-tsm) or azure

        TEE (SEV-SNP, TDX, or SGX under Gramine):
          --tee-ephemeral           the store's key ends with the process, so a node that restarts must be replaced; TDX has no other

        More options:
          --require-named-device    become a member only by a membership record that names this node's device key; a member stays one
          --version-guard FILE      remembers the store's version, on another volume: an older store is noticed and held
          --without-witnesses       steps and starts don't wait for other members: a store that was put back isn't noticed unless it is guarded
          --allow-uid N             lets another user connect beside the enclave's own; may be repeated
          --connections N           the most connections at a time (64)
          --drain S                 when told to stop, it goes on answering until its silo has disconnected, for at most S seconds (0)
          --audit-limit MIB         the audit log takes no more on this volume: its oldest files go once the grid has proven that its merged log has them;
                                    else they all stay until somebody moves them away
          --writable DIR            the process may write there beside store, socket and guard: for a token's library; may be repeated
          --pkcs11-network          the token's library reaches its HSM over the network; else no socket but Unix ones can be made
          --pkcs11-makes-code       the token's library writes code and runs it; else no memory can be both writable and executable

        check-sandbox tries what a running enclave must not be able to do, and says how it went; it opens no store.
        preflight checks sandbox, locked memory, libraries, directory, adapter and clock, and exits with 1 if a check fails; it opens no store.
        probe exits with 0 if the enclave tells its status within --timeout seconds (10), and else with 1.
        measure prints the measurement of this program's files, as its attestation will have it.

        For tests and rehearsals only, never with real keys:
          --unsafe-clock-offset S   moves the enclave's clock by S seconds
          --unsafe-no-sandbox       no system-call filter, and files writable as for any process
          --unsafe-fast-passphrase  a new store's passphrase derivation costs next to nothing

        Exit codes: 0 stopped as asked, 1 refused to start, 2 usage, 3 fault.
        SIGTERM and SIGINT stop it after the calls under way. The first line on standard output is "ready" when calls are answered.
        """;

    /// <summary>Reads the arguments of <c>run</c>.</summary>
    public static Outcome<EnclaveOptions> Parse(ReadOnlySpan<string> arguments)
    {
        var options = new EnclaveOptions { Store = "", Socket = "" };
        for (var i = 0; i < arguments.Length; i++)
        {
            var name = arguments[i];
            if (Switch(options, name) is { } switched)
            {
                options = switched;
                continue;
            }

            if (i + 1 == arguments.Length)
                return Usage($"{name} is unknown or needs a value");
            if (Take(options, name, arguments[++i]) is not { } next)
                return Usage($"{name} {arguments[i]} can't be understood");
            options = next;
        }

        if (options.Store.Length == 0 || (options.Socket.Length == 0) == (options.Listen is null))
            return Usage("--store and --socket are needed, or --listen in place of --socket");
        if ((options.Listen is null) != (options.LinkKeyFile is null))
            return Usage("--listen and --link-key-file go together");
        return AdapterOptions.Check(options) is { } wrong ? Usage(wrong) : options;
    }

    private static EnclaveOptions? Switch(EnclaveOptions options, string name) =>
        name switch
        {
            "--unsafe-fast-passphrase" => options with { UnsafeFastPassphrase = true },
            "--require-named-device" => options with { RequiresNamedDevice = true },
            "--tee-ephemeral" => options with { IsEphemeral = true },
            "--without-witnesses" => options with { Witnesses = false },
            "--unsafe-no-sandbox" => options with { UnsafeNoSandbox = true },
            "--pkcs11-network" => options with { IsNetworked = true },
            "--pkcs11-makes-code" => options with { Pkcs11MakesCode = true },
            _ => null,
        };

    private static EnclaveOptions? Take(EnclaveOptions options, string name, string value) =>
        name switch
        {
            "--store" => options with { Store = value },
            "--socket" => options with { Socket = value },
            "--listen" => IPEndPoint.TryParse(value, out var address) && address.Port != 0 ? options with { Listen = address } : null,
            "--link-key-file" => options with { LinkKeyFile = value },
            "--adapter" => AdapterOptions.Kind(value) is { } kind ? options with { Adapter = kind } : null,
            "--pkcs11-module" => options with { Pkcs11Module = value },
            "--pkcs11-token" => options with { Pkcs11Token = value },
            "--pkcs11-pin-file" => options with { Pkcs11PinFile = value },
            "--pkcs11-device" => options with { Pkcs11Devices = options.Pkcs11Devices.Add(value) },
            "--tpm-evidence" when value is "tsm" => options with { TpmEvidence = TpmEvidence.Tsm },
            "--tpm-evidence" when value is "azure" => options with { TpmEvidence = TpmEvidence.Azure },
            "--tpm-tcti" => options with { TpmTcti = value },
            "--tpm-pcrs" => TpmPcrs.Parse(value) is { } pcrs ? options with { TpmPcrs = pcrs } : null,
            "--tpm-nv-index" => AdapterOptions.NvIndex(value) is { } index ? options with { TpmNvIndex = index } : null,
            "--sealing-key-file" => options with { SealingKeyFile = value },
            "--passphrase-file" => options with { PassphraseFile = value },
            "--version-guard" => options with { VersionGuard = value },
            "--writable" => Directory.Exists(value) ? options with { Writable = options.Writable.Add(value) } : null,
            "--allow-uid" => uint.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var user)
                ? options with
                {
                    Users = options.Users.Add(user),
                }
                : null,
            "--connections" => int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var most)
            && most is >= 1 and <= 4096
                ? options with
                {
                    Connections = most,
                }
                : null,
            "--drain" => ushort.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var drain)
                ? options with
                {
                    Drain = TimeSpan.FromSeconds(drain),
                }
                : null,
            "--audit-limit" => int.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var mebibytes)
            && mebibytes >= AuditSpace.LeastMebibytes
                ? options with
                {
                    Audit = AuditSpace.Within(mebibytes),
                }
                : null,
            "--unsafe-clock-offset" => int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var seconds)
                ? options with
                {
                    UnsafeClockOffset = TimeSpan.FromSeconds(seconds),
                }
                : null,
            _ => null,
        };

    private static Refusal Usage(string what) => new(RefusalCode.InputMalformed, what);
}
