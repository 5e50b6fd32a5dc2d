namespace VaultGrid.Enclave.Tests;

/// <summary>One line with a reason excuses one refusal, also where two read alike.</summary>
public sealed class ExcusedRefusalsTests
{
    [Theory]
    [InlineData("A.cs: no; ## a race", null)]
    [InlineData("# a remark", "no test reaches line 2 of A.cs: no;")]
    [InlineData("A.cs: no; ##", "no reason is given for A.cs: no;")]
    [InlineData("B.cs: no; ## a race", "there is no such refusal: B.cs: no;")]
    public void A_refusal_that_no_test_reaches_has_a_reason_of_its_own(string line, string? fault) =>
        Assert.Equal(
            fault,
            ExcusedRefusals
                .Faults([("A.cs", "1", "no;", false), ("A.cs", "2", "no;", false)], ["A.cs: no; ## a race", line])
                .FirstOrDefault()
        );
}
