namespace VaultGrid.Pkcs11;

/// <summary>The module's life in a process. All members need the <see cref="Gate"/>.</summary>
internal static class Library
{
    private static bool _isInherited;

    public static bool IsInitialized { get; private set; }

    public static ReturnValue Initialize()
    {
        if (IsInitialized && !_isInherited)
            return ReturnValue.CryptokiAlreadyInitialized;

        Sessions.CloseAll();
        AgentAddress.Load();
        IsInitialized = true;
        _isInherited = false;
        return ReturnValue.Ok;
    }

    public static ReturnValue Finish()
    {
        if (!IsInitialized)
            return ReturnValue.CryptokiNotInitialized;

        Sessions.CloseAll();
        ObjectCache.Clear();
        ConnectionPool.CloseIdle();
        IsInitialized = false;
        return ReturnValue.Ok;
    }

    /// <summary>A child should call C_Initialize, which must succeed. One that doesn't can go on with its parent's sessions.</summary>
    public static void ContinueInChild()
    {
        ConnectionPool.CloseInherited();
        _isInherited = true;
    }
}
