namespace VaultGrid.Testing.Fuzz;

/// <summary>A parser did what none may.</summary>
public sealed class DefectException(string message) : Exception(message);
