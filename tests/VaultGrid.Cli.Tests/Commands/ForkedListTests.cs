using VaultGrid.Cli.Guides.Steps;
using VaultGrid.Cli.Routine;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>A CA directory from a backup signs lists that contradict those which were published since.</summary>
public sealed class ForkedListTests
{
    private readonly TestGrid _grid = new(DateTimeOffset.UnixEpoch.AddYears(56));
    private readonly List<string> _said = [];

    private DateTimeOffset Now => _grid.Start.AddDays(3);

    private TrustedAuthorities Known =>
        field ??= TrustedAuthorities.Of(BundleWith(_grid.AdminCa.List(2, _grid.Start.AddDays(1), ([0x44], _grid.Start))), Now).Value;

    private AuthorityBundle Forked => BundleWith(_grid.AdminCa.List(3, Now), _grid.RelayCa.List(2, Now));

    [Fact]
    public void Guide_warns_of_a_fork_and_takes_the_other_lists()
    {
        var newest = NewNodes.Newest(Known, Forked, Now, "authorities.pem", _said.Add);
        Assert.Equal((2UL, 2UL), (newest.ListOf(_grid.AdminCa.Parsed)!.Number, newest.ListOf(_grid.RelayCa.Parsed)?.Number));
        Assert.Matches("^warning: authorities.pem: list 3 .* its list 2: .*ca catch-up", Assert.Single(_said));
    }

    [Fact]
    public void Guide_passes_over_an_outdated_list_in_silence()
    {
        Assert.Same(Known, NewNodes.Newest(Known, BundleWith(_grid.AdminCa.List(1, _grid.Start)), Now, "authorities.pem", _said.Add));
        Assert.Empty(_said);
    }

    [Fact]
    public void Routine_refuses_a_fork_of_the_Admin_CA() =>
        Assert.Equal(RefusalCode.RevocationsStale, RoutineParcel.Merge(Forked, Known, Now, clashes: []).Refusal?.Code);

    private AuthorityBundle BundleWith(params byte[][] lists) => AuthorityBundle.Parse(_grid.Bundle(lists)).Value;
}
