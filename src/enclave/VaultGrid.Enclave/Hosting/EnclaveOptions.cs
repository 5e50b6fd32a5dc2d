using System.Collections.Immutable;
using System.Net;

namespace VaultGrid.Enclave;

/// <summary>What <c>vaultgrid-enclave run</c> was told.</summary>
internal sealed record EnclaveOptions
{
    public required string Store { get; init; }

    /// <summary>The Unix socket; empty with <see cref="Listen"/>.</summary>
    public required string Socket { get; init; }

    /// <summary>The TCP port that takes the socket's place.</summary>
    public IPEndPoint? Listen { get; init; }

    /// <summary>The file of the <see cref="LinkKey"/> for that port.</summary>
    public string? LinkKeyFile { get; init; }

    /// <summary>What the enclave rests on.</summary>
    public AdapterKind Adapter { get; init; } = AdapterKind.Software;

    public string? SealingKeyFile { get; init; }

    public string? PassphraseFile { get; init; }

    /// <summary>Path of the PKCS#11 library.</summary>
    public string? Pkcs11Module { get; init; }

    /// <summary>Label of the PKCS#11 token.</summary>
    public string? Pkcs11Token { get; init; }

    /// <summary>File with the token's user PIN.</summary>
    public string? Pkcs11PinFile { get; init; }

    /// <summary>The devices that the PKCS#11 library writes to.</summary>
    public ImmutableArray<string> Pkcs11Devices { get; init; } = [];

    /// <summary>The way to the TPM, as the TSS names it.</summary>
    public string? TpmTcti { get; init; }

    /// <summary>The PCRs that the store is sealed to.</summary>
    public TpmPcrs? TpmPcrs { get; init; }

    /// <summary>The NV index of the counter that guards the store's version; null for the usual one.</summary>
    public uint? TpmNvIndex { get; init; }

    /// <summary>Where the evidence of the machine around the TPM comes from; null for none.</summary>
    public TpmEvidence? TpmEvidence { get; init; }

    /// <summary>True where the store's key ends with the process.</summary>
    public bool IsEphemeral { get; init; }

    /// <inheritdoc cref="Enclave.TeePlaces"/>
    public TeePlaces TeePlaces { get; init; } = TeePlaces.OfMachine;

    public string? VersionGuard { get; init; }

    /// <summary>Whether steps and starts wait for witnesses where nothing else guards the store.</summary>
    public bool Witnesses { get; init; } = true;

    /// <inheritdoc cref="DeviceNaming.IsRequired"/>
    public bool RequiresNamedDevice { get; init; }

    public ImmutableHashSet<uint> Users { get; init; } = [];

    public int Connections { get; init; } = 64;

    /// <summary>How long a stopping enclave goes on answering while callers are connected.</summary>
    public TimeSpan Drain { get; init; }

    /// <summary>How much room the audit log takes.</summary>
    public AuditSpace Audit { get; init; } = AuditSpace.Unlimited;

    /// <summary>More directories that the process may write to: where an adapter's library keeps things.</summary>
    public ImmutableArray<string> Writable { get; init; } = [];

    /// <summary>True where the adapter's library reaches its device over the network.</summary>
    public bool IsNetworked { get; init; }

    /// <summary>True where the token's library needs memory that it can write and then run.</summary>
    public bool Pkcs11MakesCode { get; init; }

    /// <summary>For tests and rehearsals only: no system-call filter, and files writable as for any process.</summary>
    public bool UnsafeNoSandbox { get; init; }

    /// <summary>For tests and rehearsals only: moves the enclave's clock.</summary>
    public TimeSpan UnsafeClockOffset { get; init; }

    /// <summary>For tests and rehearsals only: the least that a passphrase's derivation may cost.</summary>
    public bool UnsafeFastPassphrase { get; init; }
}
