using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Doctor.Checks;

/// <summary>A client's limits are worth nothing beside a permit that lets it get around them.</summary>
internal static class PermitCheck
{
    public static IEnumerable<Finding> Examine(SiteSurvey site) =>
        site.EachKeyPolicy(
            (subject, policy) =>
                RuleReview
                    .Loopholes(policy.Rules)
                    .Select(loophole => Finding.Warning(subject, loophole, "change the rules with 'vaultgrid key policy'"))
        );
}
