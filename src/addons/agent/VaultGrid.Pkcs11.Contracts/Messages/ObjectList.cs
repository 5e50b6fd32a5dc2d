namespace VaultGrid.Pkcs11;

/// <summary>The objects of all tokens: a revision, then one <see cref="TokenObject"/> after the other.</summary>
public static class ObjectList
{
    /// <summary>The revision is the SHA-256 of the objects, so it survives a restart of the agent.</summary>
    public const int RevisionLength = 32;

    /// <summary>Counts the objects. Returns false unless every object and attribute lies within its bounds.</summary>
    public static bool TryCount(ReadOnlySpan<byte> list, out int count)
    {
        count = 0;
        if (list.Length < RevisionLength)
            return false;

        for (var rest = list[RevisionLength..]; !rest.IsEmpty; count++)
        {
            if (!TokenObject.IsWellFormed(rest))
                return false;
            rest = rest[new TokenObject(rest).Length..];
        }

        return true;
    }
}
