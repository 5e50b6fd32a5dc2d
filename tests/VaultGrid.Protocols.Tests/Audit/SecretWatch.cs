namespace VaultGrid.Protocols.Tests;

/// <summary>Keeps every block of locked memory that this thread rents, so that no finalizer wipes what the code forgets to.</summary>
internal sealed class SecretWatch : IDisposable
{
    private readonly List<LockedBlock> _rented = [];

    /// <param name="onRent">Called in the middle of whatever rents, with the number of blocks so far.</param>
    public SecretWatch(Action<int>? onRent = null) =>
        LockedArena.Witness = block =>
        {
            _rented.Add(block);
            onRent?.Invoke(_rented.Count);
        };

    public int Count => _rented.Count;

    public void AssertAllWiped()
    {
        Assert.NotEmpty(_rented);
        Assert.Empty(_rented.Where(block => !block.IsClosed).Select(block => $"block {_rented.IndexOf(block)} of {block.Length} bytes"));
    }

    public void Dispose() => LockedArena.Witness = null;
}
