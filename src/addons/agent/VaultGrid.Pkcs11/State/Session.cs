using System.Runtime.CompilerServices;

namespace VaultGrid.Pkcs11;

/// <summary>A session, with its search and at most one operation of each kind.</summary>
internal struct Session
{
    public ulong Handle;
    public Slot Slot;
    public bool IsReadWrite;
    public bool IsLoggedIn;
    public OperationsByKind Operations;

    public bool IsSearching;
    public NativeList<ulong> Found;
    public int FoundReturned;

    public void EndSearch()
    {
        Found.Dispose();
        FoundReturned = 0;
        IsSearching = false;
    }

    public void Close()
    {
        EndSearch();
        foreach (ref var operation in Operations)
            operation.End();
    }

    [InlineArray((int)OperationKind.Digest + 1)]
    public struct OperationsByKind
    {
        private Operation _first;
    }
}
