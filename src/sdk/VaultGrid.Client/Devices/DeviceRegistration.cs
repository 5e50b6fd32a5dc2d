namespace VaultGrid.Client;

/// <summary>Asks for the token with which a device enters the key registry.</summary>
/// <param name="Identity">A UUID, a domain name or a public IP address.</param>
/// <param name="Wallet">The Ethereum address of the device's module, or of its gateway's.</param>
public sealed record DeviceRegistration(string Identity, string Wallet);

/// <summary>How far a registration has come.</summary>
/// <param name="Identity">In the registry's spelling.</param>
/// <param name="Wallet">The only wallet that can use the token.</param>
/// <param name="State"><c>unproven</c>, <c>unpaid</c>, <c>issued</c> or <c>listed</c>.</param>
public sealed record DeviceRegistrationStatus(string Identity, string Wallet, string State)
{
    /// <summary>A state.</summary>
    public const string Unproven = "unproven",
        Unpaid = "unpaid",
        Issued = "issued",
        Listed = "listed";

    /// <summary>Why there is no token yet.</summary>
    public Problem? Refusal { get; init; }

    /// <summary>While unproven: what to publish.</summary>
    public ControlChallenge? Challenge { get; init; }

    /// <summary>While unpaid: what to send.</summary>
    public RegistrationPayment? Payment { get; init; }

    /// <summary>Once issued: for <c>vaultgrid dpk register</c>.</summary>
    public string? Token { get; init; }

    /// <summary>When the token runs out.</summary>
    public DateTimeOffset? Expires { get; init; }
}

/// <summary>A text that proves control of an identity in either of two places, until the end of the next day (UTC).</summary>
/// <param name="Value">The text.</param>
/// <param name="Url">A file that has it as a line.</param>
/// <param name="Record">The name of a TXT record; an IP address has none.</param>
public sealed record ControlChallenge(string Value, string Url, string? Record = null);

/// <summary>The transaction that pays the fee, from any wallet.</summary>
/// <param name="Chain">Such as <c>eip155:1</c>.</param>
/// <param name="To">The registry.</param>
/// <param name="Amount">In the chain's coin, such as <c>0.01</c>.</param>
/// <param name="Data">The call, which names the identity.</param>
public sealed record RegistrationPayment(string Chain, string To, string Amount, ReadOnlyMemory<byte> Data);
