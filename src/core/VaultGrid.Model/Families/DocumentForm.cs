using System.Collections.Immutable;

namespace VaultGrid.Model;

/// <summary>One algorithm of a chain family: which keys sign its documents, and what stands beside them in requests and calls.</summary>
/// <param name="Algorithm">The algorithm.</param>
/// <param name="Name">Its name in documents.</param>
/// <param name="SignedWith">The raw algorithms that make its signatures. A kind of key that has one of them signs it.</param>
internal sealed record DocumentForm(SigningAlgorithm Algorithm, string Name, ImmutableArray<SigningAlgorithm> SignedWith)
{
    /// <summary>True for a transaction: it pays a fee, and may name a fee ceiling and a payee's path.</summary>
    public bool HasFee { get; init; }

    /// <summary>True where the account's extended public key stands beside the document.</summary>
    public bool HasAccount { get; init; }

    /// <summary>True where several accounts of one key can sign one document.</summary>
    public bool HasCosigners { get; init; }

    /// <summary>True where a request may name <see cref="NonceGaps"/>.</summary>
    public bool HasGaps { get; init; }

    /// <summary>
    /// Makes the <see cref="IInlineTransaction"/> that a request or a batch holds; null where documents always travel beside the request.
    /// </summary>
    public Func<ReadOnlyMemory<byte>, SigningSubject>? Inline { get; init; }
}

/// <summary>A <see cref="SigningSubject"/> that holds its transaction's bytes.</summary>
internal interface IInlineTransaction
{
    SigningAlgorithm Algorithm { get; }

    ReadOnlyMemory<byte> Unsigned { get; }
}
