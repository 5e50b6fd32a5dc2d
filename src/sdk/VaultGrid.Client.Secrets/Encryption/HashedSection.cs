using System.Security.Cryptography;

namespace VaultGrid.Client.Secrets;

/// <summary>The next bytes of a stream, and the hash of those that were read.</summary>
internal sealed class HashedSection(Stream whole, long length) : ForwardStream
{
    private readonly IncrementalHash _hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
    private long _left = length;

    public Hash256 Hash => new(_hash.GetCurrentHash());

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var read = await whole.ReadAsync(buffer[..Fitting(buffer.Length)], cancellationToken).ConfigureAwait(false);
        return Count(buffer.Span[..read]);
    }

    public override int Read(byte[] buffer, int offset, int count) =>
        Count(buffer.AsSpan(offset, whole.Read(buffer, offset, Fitting(count))));

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            _hash.Dispose();
        base.Dispose(disposing);
    }

    private int Fitting(int wanted) => (int)Math.Min(wanted, _left);

    private int Count(ReadOnlySpan<byte> read)
    {
        _hash.AppendData(read);
        _left -= read.Length;
        return read.Length;
    }
}
