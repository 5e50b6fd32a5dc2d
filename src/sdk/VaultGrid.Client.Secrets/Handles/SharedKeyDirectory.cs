namespace VaultGrid.Client.Secrets;

/// <summary>Adds shared keys to a <see cref="KeyDirectory"/>.</summary>
public static class SharedKeyDirectory
{
    /// <summary>The directory with the shared keys of its grid.</summary>
    /// <exception cref="InvalidOperationException">It was made without a grid or without authorities.</exception>
    public static KeyDirectory WithSharedKeys(this KeyDirectory directory)
    {
        ArgumentNullException.ThrowIfNull(directory);
        if (directory.Caller is not { Authorities: { } authorities } caller)
            throw new InvalidOperationException("Shared keys need a directory that was made with a grid and its authorities.");
        if (directory.Custodies.Contains(KeyCustody.Shared))
            return directory;
        var keys = new SharedKeyCaller(caller.Grid.SharedKeys, caller.Identity, authorities, caller.Time);
        return directory.With(new KeyDirectory(caller, new SharedKeySource(caller, keys)));
    }
}
