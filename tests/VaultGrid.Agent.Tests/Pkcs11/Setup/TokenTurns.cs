namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>The tests of the <see cref="TokenSite"/>. Its agent keeps listing all keys, so it ends with the last of them.</summary>
[CollectionDefinition]
public sealed class TokenTurns : ICollectionFixture<TokenTurns.Ending>
{
    public sealed class Ending : IAsyncDisposable
    {
        public ValueTask DisposeAsync() => TokenSite.EndAsync();
    }
}
