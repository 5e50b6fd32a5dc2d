namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Tests that use the same tokens, one after another: a log-in is the whole process's and hides a wrong PIN, and so are the sessions that a
/// test closes and the files that it moves.
/// </summary>
[CollectionDefinition(Name)]
public sealed class SoftHsmTokens
{
    public const string Name = "tokens of this process";
}
