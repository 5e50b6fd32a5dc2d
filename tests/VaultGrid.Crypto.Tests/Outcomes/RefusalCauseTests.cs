namespace VaultGrid.Crypto.Tests.Outcomes;

public sealed class RefusalCauseTests
{
    private static readonly RefusalCode[] Codes = Enum.GetValues<RefusalCode>();

    [Theory]
    [InlineData("request.")]
    [InlineData("approval.")]
    [InlineData("call.")]
    [InlineData("certificate.")]
    [InlineData("transaction.")]
    public void Every_code_about_what_the_caller_sent_is_final(string family) =>
        Assert.All(Codes.Where(code => code.Name().StartsWith(family, StringComparison.Ordinal)), code =>
            Assert.True(code.IsFinal(), code.Name())
        );

    [Fact]
    public void No_final_code_is_retriable() => Assert.DoesNotContain(Codes, code => code.IsFinal() && code.IsRetriable());
}
