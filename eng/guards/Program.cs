using VaultGrid.Guards;

// guards watch ASSEMBLY             has every refusal of an assembly told of, and makes it possible to leave it out
// guards try TESTS RESULTS SWITCH… leaves each out once, runs the tests that reach it, and prints those that no test misses; the switches
// say which tests there are
return args switch
{
    ["watch", var assembly] => Watching.Run(assembly),
    ["try", var tests, var results, .. var switches] => Trying.Run(tests, results, switches),
    _ => throw new ArgumentException("guards watch ASSEMBLY | guards try TESTS RESULTS SWITCH…"),
};
