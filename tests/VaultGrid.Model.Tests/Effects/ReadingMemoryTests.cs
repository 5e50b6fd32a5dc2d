using VaultGrid.Crypto;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

public sealed class ReadingMemoryTests : IDisposable
{
    private readonly TestWallet _wallet = new(1),
        _other = new(2);

    [Fact]
    public void A_document_of_many_parts_is_read_once_for_each_account_and_book()
    {
        var memory = new ReadingMemory();
        var document = new PsbtDraft()
            .Spend(_wallet, 0, 1_000_000)
            .Spend(_wallet, 1, 1_000_000)
            .Pay(_other.Script(0, 0), 1_900_000)
            .ToBytes(0);
        var asked = new SigningSubject.Document(SigningAlgorithm.BitcoinTransaction, Hash256.Sha256(document), _wallet.Account.Key);
        var first = memory.Read(asked, _wallet.Account.Path, document, TokenBook.BuiltIn).Value;
        Assert.Equal(2, first.Parts.Length);
        Assert.Same(first, memory.Read(asked with { }, _wallet.Account.Path, document, TokenBook.BuiltIn).Value);

        // Nothing of it is the other account's, whoever asked before.
        Assert.Equal(
            RefusalCode.InputUnsupported,
            memory.Read(asked with { Account = _other.Account.Key }, _other.Account.Path, document, TokenBook.BuiltIn).Refusal?.Code
        );
        Assert.NotSame(first, memory.Read(asked, _wallet.Account.Path, document, TokenBook.BuiltIn.With(Array.Empty<Token>())).Value);
        document[^1] ^= 1;
        Assert.Equal(RefusalCode.InputMalformed, memory.Read(asked, _wallet.Account.Path, document, TokenBook.BuiltIn).Refusal?.Code);
    }

    public void Dispose()
    {
        _wallet.Dispose();
        _other.Dispose();
    }
}
