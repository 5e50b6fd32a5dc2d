using System.Buffers.Binary;
using System.Text;

namespace VaultGrid.Model;

/// <summary>
/// The paths of an account's deposit addresses. An index follows from the customer's reference, so a client can tell whose address it is
/// shown, and a database that has forgotten an address doesn't give it to the next customer (docs/reference/wallet.md, "Deposit
/// addresses").
/// </summary>
public static partial class DepositPaths
{
    /// <summary>How many indices a reference has. It gets the first that no other has taken.</summary>
    public const int Attempts = 4;

    /// <summary>The lowest index. Those below are left to accounts and to other wallets.</summary>
    public const uint FirstIndex = 1 << 20;

    private const int LongestReference = 64;

    /// <summary>One of the indices of a reference.</summary>
    /// <param name="accountAddress">The account's own address, as the wallet spells it.</param>
    /// <param name="reference">The customer's reference.</param>
    /// <param name="attempt">From 0, and below <see cref="Attempts"/>.</param>
    public static uint IndexOf(string accountAddress, string reference, int attempt)
    {
        var text = FormattableString.Invariant($"vaultgrid deposit address v1\n{accountAddress}\n{reference}\n{attempt}");
        var number = BinaryPrimitives.ReadUInt64BigEndian(Hash256.Sha256(Encoding.UTF8.GetBytes(text)).AsSpan());
        return FirstIndex + (uint)(number % (DerivationPath.Hardened - FirstIndex));
    }

    /// <summary>Null for a well-formed reference, else <c>input.malformed</c>.</summary>
    public static Refusal? CheckReference(string? reference) =>
        reference is { Length: > 0 and <= LongestReference }
        && char.IsAsciiLetterOrDigit(reference[0])
        && reference.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.' or ':' or '@')
            ? null
            : new Refusal(
                RefusalCode.InputMalformed,
                $"a reference is 1 to {LongestReference} letters, digits and the marks - _ . : @, starting with a letter or digit"
            );
}
