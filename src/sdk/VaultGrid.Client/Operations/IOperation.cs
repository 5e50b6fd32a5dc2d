namespace VaultGrid.Client.Operations;

/// <summary>An <see cref="Operation{TArguments, TAnswer}"/> of any types, as <see cref="OperationTable"/> lists it.</summary>
internal interface IOperation
{
    string Id { get; }

    string Tag { get; }

    string Summary { get; }

    Route Route { get; }

    Type AnswerType { get; }

    Audience Audience { get; }

    /// <summary>True where the operation works under overdue revocation lists, because newer ones arrive by it.</summary>
    bool CarriesRevocationLists { get; }

    /// <summary>True where an administrator's certificate may call it, for the requests on which they decide.</summary>
    bool IsOpenToAdmins { get; }

    PaymentStep PaymentStep { get; }

    /// <summary>Hands the operation to a visitor with its types.</summary>
    Task<TResult> AcceptAsync<TResult>(IOperationVisitor<TResult> visitor);
}

internal interface IOperationVisitor<TResult>
{
    Task<TResult> VisitAsync<TArguments, TAnswer>(Operation<TArguments, TAnswer> operation)
        where TArguments : notnull
        where TAnswer : notnull;
}

/// <summary>The callers that a relay admits to an operation, before their rights are checked.</summary>
internal enum Audience
{
    /// <summary>Clients and Trust operators, directly or through relays.</summary>
    Clients,

    /// <summary>Also a relay that calls for itself.</summary>
    ClientsAndRelays,

    /// <summary>Only a relay that calls for itself.</summary>
    Relays,
}
