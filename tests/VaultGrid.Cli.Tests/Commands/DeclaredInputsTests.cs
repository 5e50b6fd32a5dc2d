using System.CommandLine;
using VaultGrid.Cli.Running;

namespace VaultGrid.Cli.Tests.Commands;

public sealed class DeclaredInputsTests
{
    [Fact]
    public void Fields_properties_groups_and_lists_are_taken_in_order_after_those_of_the_base_class()
    {
        var command = new Mixed();

        Assert.Equal(["--base", "--field", "--limit", "--after", "--property", "--a", "--b"], Names(command.Options));
        Assert.Equal(["FIRST", "SECOND"], Names(command.Arguments));
    }

    [Fact]
    public void Omitted_option_is_not_understood_and_not_required()
    {
        var command = new Arranged();

        Assert.Empty(command.Parse("first").Errors);
        Assert.NotEmpty(command.Parse("first --field x").Errors);
    }

    [Fact]
    public void Option_that_is_listed_last_is_listed_once() =>
        Assert.Equal(["--limit", "--after", "--property", "--a", "--b", "--base"], Names(new Arranged().Options));

    [Fact]
    public void Option_without_an_initializer_is_a_bug_that_names_the_field() =>
        Assert.Contains("Late._late", Assert.Throws<InvalidOperationException>(() => new Late()).Message, StringComparison.Ordinal);

    private static IEnumerable<string> Names(IEnumerable<Symbol> symbols) => symbols.Select(symbol => symbol.Name);

    private abstract class Based() : LeafCommand("try", "Try it", "vaultgrid try")
    {
        public Argument<string> First { get; } = Inputs.Argument("FIRST", "The first");

        public Option<bool> Base { get; } = Inputs.Flag("--base", "Of the base class");

        protected override Task<Report> RunAsync(Invocation run) => Task.FromResult(Report.ShownAlready);
    }

    private class Mixed : Based
    {
        private readonly Option<string> _field = Inputs.Required("--field TEXT", "In a field");

        public PageOptions Page { get; } = new();

        public Option<string?> Property { get; } = Inputs.Optional("--property TEXT", "In a property");

        public Option[] Listed { get; } = [Inputs.Flag("--a", "In a list"), Inputs.Flag("--b", "In a list")];

        public Argument<string> Second { get; } = Inputs.Argument("SECOND", "The second");

        public Option Field => _field;
    }

    private sealed class Arranged : Mixed
    {
        public Arranged()
        {
            Omit(Field, Second);
            ListLast(Base);
        }
    }

    private sealed class Late : Based
    {
        private readonly Option<bool> _late;

        public Late() => _late = Inputs.Flag("--late", "Set too late");

        public Option Option => _late;
    }
}
