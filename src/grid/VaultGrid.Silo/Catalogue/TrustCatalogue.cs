using System.Data.Common;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Grains.Trusts;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Catalogue;

/// <summary>
/// Listings of Trusts, Domains, HSMs' keys and operators. A row has its report in the encoding of grain state, without documents.
/// </summary>
internal sealed class TrustCatalogue(ISqlTables tables, IGrainStorageSerializer serializer) : ITrustCatalogue
{
    public bool FollowsState => tables.OrdersWrites;

    public Task SaveTrustAsync(TrustReport trust, CancellationToken cancellationToken) =>
        tables.TryWriteAsync(
            new(
                """
                INSERT INTO trust_catalogue (trust, chain, state, changed, report) VALUES (@trust, @chain, @state, @changed, @report)
                ON CONFLICT (trust) DO UPDATE SET state = excluded.state, changed = excluded.changed, report = excluded.report
                WHERE excluded.changed >= trust_catalogue.changed
                """,
                ("@trust", trust.Trust.ToArray()),
                ("@chain", CatalogueMark.Bytes(trust.Chain)),
                ("@state", (int)trust.State),
                ("@changed", trust.Changed.UtcTicks),
                Report(trust with { Document = default })
            ),
            [
                .. trust.Operators.Select(named => new SqlStatement(
                    """
                    INSERT INTO trust_operator (operator, position) SELECT @operator, position FROM trust_catalogue WHERE trust = @trust
                    ON CONFLICT DO NOTHING
                    """,
                    ("@operator", named),
                    ("@trust", trust.Trust.ToArray())
                )),
            ],
            cancellationToken
        );

    public async Task<Outcome<TrustPage>> ListTrustsAsync(TrustListing query, CancellationToken cancellationToken)
    {
        if (!CatalogueMark.Below(query).Is(out var below, out var refusal))
            return refusal;
        var rows = await tables.ListAsync(
            CatalogueSql.Trusts(query, below),
            row => (row.GetInt64(0), Read<TrustReport>(row, 1)),
            cancellationToken
        );
        return CataloguePages.Page(rows, query.Limit);
    }

    // domain_count has the Domains that aren't retired, by Trust. The guard locks the Domain's row, and adds a new one as retired, that is,
    // as not counted yet. The counters are then moved by what the row still says, and the row is written last.
    public Task SaveDomainAsync(DomainReport domain, CancellationToken cancellationToken)
    {
        (string, object?) id = ("@domain", domain.Domain.Value.ToByteArray(bigEndian: true));
        (string, object?) chain = ("@chain", CatalogueMark.Bytes(domain.Chain));
        (string, object?) number = ("@number", (long)domain.TrustNumber);
        (string, object?) retired = ("@retired", domain.Retired ? 1 : 0);
        var guard = new SqlStatement(
            """
            INSERT INTO domain_catalogue (domain, chain, trust_number, owner, revision, retired, report)
            VALUES (@domain, @chain, @number, @owner, @revision, 1, @report)
            ON CONFLICT (domain) DO UPDATE SET revision = excluded.revision, report = excluded.report
            WHERE excluded.revision >= domain_catalogue.revision
            """,
            id,
            chain,
            number,
            ("@owner", domain.Owner),
            ("@revision", (long)domain.Revision),
            Report(domain with { SealedKeys = default })
        );
        const string Moves = "domain = @domain AND (trust_number <> @number OR retired <> @retired)";
        string[] changes =
        [
            $"""
                UPDATE domain_count SET domains = domains - 1
                WHERE chain = @chain AND trust_number = (SELECT trust_number FROM domain_catalogue WHERE {Moves} AND retired = 0)
                """,
            $"""
                INSERT INTO domain_count (chain, trust_number, domains) SELECT @chain, @number, 1 FROM domain_catalogue WHERE {Moves} AND @retired = 0
                ON CONFLICT (chain, trust_number) DO UPDATE SET domains = domain_count.domains + 1
                """,
            $"UPDATE domain_catalogue SET trust_number = @number, retired = @retired WHERE {Moves}",
        ];
        return tables.TryWriteAsync(
            guard,
            [.. changes.Select(sql => new SqlStatement(sql, id, chain, number, retired))],
            cancellationToken
        );
    }

    public async Task<Outcome<DomainPage>> ListDomainsAsync(DomainListing query, CancellationToken cancellationToken)
    {
        if (!CatalogueMark.Above(query).Is(out var above, out var refusal))
            return refusal;
        var rows = await tables.ListAsync(
            CatalogueSql.Domains(query, above),
            row => (row.GetInt64(0), row.GetInt64(1), Read<DomainReport>(row, 2)),
            cancellationToken
        );
        return CataloguePages.Page(query, rows);
    }

    public async Task<(long All, long Below)> CountDomainsAsync(TrustId chain, ulong number, CancellationToken cancellationToken)
    {
        var query = new SqlStatement(
            """
            SELECT CAST(coalesce(sum(domains), 0) AS bigint), CAST(coalesce(sum(CASE WHEN trust_number < @number THEN domains END), 0) AS bigint)
            FROM domain_count WHERE chain = @chain
            """,
            ("@chain", CatalogueMark.Bytes(chain)),
            ("@number", (long)number)
        );
        return (await tables.ListAsync(query, row => (row.GetInt64(0), row.GetInt64(1)), cancellationToken)).Single();
    }

    public Task SaveHsmKeyAsync(HsmKeyReport key, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            [
                new(
                    """
                    INSERT INTO hsm_key (cluster, node, chain, report) VALUES (@cluster, @node, @chain, @report)
                    ON CONFLICT (cluster, node, chain) DO UPDATE SET report = excluded.report
                    """,
                    ("@cluster", (long)key.Node.Cluster.Number),
                    ("@node", (long)key.Node.Index),
                    ("@chain", CatalogueMark.Bytes(key.Chain)),
                    Report(key)
                ),
            ],
            cancellationToken
        );

    public async Task<Outcome<HsmKeyPage>> ListHsmKeysAsync(TrustId? chain, string? after, int limit, CancellationToken cancellationToken)
    {
        if (!CatalogueMark.Above(chain, after, limit).Is(out var above, out var refusal))
            return refusal;
        var query = CatalogueSql.HsmKeys(ofChain: chain is not null, above, limit);
        return CataloguePages.Page(await tables.ListAsync(query, row => Read<HsmKeyReport>(row, 0), cancellationToken), limit);
    }

    public Task SaveOperatorAsync(OperatorReport operatorReport, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            [
                new(
                    """
                    INSERT INTO trust_operator_key (identity, key, not_after, report) VALUES (@identity, @key, @until, @report)
                    ON CONFLICT (identity, key) DO UPDATE SET not_after = excluded.not_after, report = excluded.report
                    WHERE excluded.not_after > trust_operator_key.not_after
                    """,
                    ("@identity", operatorReport.Identity),
                    ("@key", operatorReport.Key.ToArray()),
                    ("@until", operatorReport.NotAfter.UtcTicks),
                    Report(operatorReport)
                ),
            ],
            cancellationToken
        );

    public async Task<Outcome<OperatorPage>> ListOperatorsAsync(string? after, int limit, CancellationToken cancellationToken)
    {
        if (!CatalogueMark.Above(after, limit).Is(out var above, out var refusal))
            return refusal;
        var query = CatalogueSql.Operators(above, limit);
        return CataloguePages.Page(await tables.ListAsync(query, row => Read<OperatorReport>(row, 0), cancellationToken), limit);
    }

    private (string, object?) Report<T>(T report) => ("@report", serializer.Serialize(report).ToArray());

    private T Read<T>(DbDataReader row, int column) =>
        serializer.Deserialize<T>(new BinaryData(row.GetBlob(column)))
        ?? throw new InvalidOperationException("A row of the catalogue is empty.");
}
