namespace VaultGrid.Model;

public abstract partial record SigningSubject
{
    /// <summary>An unsigned Ethereum transaction in its RLP or typed form; enclave and approvers decode it themselves.</summary>
    public sealed record EthereumTransaction(ReadOnlyMemory<byte> Unsigned) : SigningSubject, IInlineTransaction
    {
        SigningAlgorithm IInlineTransaction.Algorithm => SigningAlgorithm.EthereumTransaction;

        /// <inheritdoc/>
        public bool Equals(EthereumTransaction? other) => other is not null && PublicBytes.Equal(Unsigned.Span, other.Unsigned.Span);

        /// <inheritdoc/>
        public override int GetHashCode()
        {
            var hash = default(HashCode);
            hash.AddBytes(Unsigned.Span);
            return hash.ToHashCode();
        }
    }
}
