using System.CommandLine;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Completion;

/// <summary><c>ops completion</c>: has a shell complete what is typed after <c>ops</c>. The shell asks the program, so it knows what there is now.</summary>
internal static class CompletionCommand
{
    private const string Bash =
        """
        _ops() {
            local IFS=$'\n'
            local words=$("${COMP_WORDS[0]}" "[suggest:${COMP_POINT}]" "${COMP_LINE}" 2>/dev/null)
            mapfile -t COMPREPLY < <(compgen -W "${words}" -- "${COMP_WORDS[COMP_CWORD]}")
        }
        complete -F _ops ops
        """;

    private const string Zsh =
        """
        _ops() {
            compadd -- ${(f)"$("${words[1]}" "[suggest:${CURSOR}]" "${BUFFER}" 2>/dev/null)"}
        }
        compdef _ops ops
        """;

    private const string Fish =
        """
        complete -c ops -f -a '(ops "[suggest:"(commandline -C)"]" (commandline -p) 2>/dev/null)'
        """;

    private const string PowerShell =
        """
        Register-ArgumentCompleter -Native -CommandName ops -ScriptBlock {
            param($word, $line, $position)
            ops "[suggest:$position]" "$line" | Where-Object { $_ -like "$word*" } |
                ForEach-Object { [System.Management.Automation.CompletionResult]::new($_, $_, 'ParameterValue', $_) }
        }
        """;

    /// <param name="output">For the script.</param>
    public static Command Create(IAnsiConsole output)
    {
        var shell = new Argument<string>("shell") { Description = "bash, zsh, fish or pwsh." };
        shell.AcceptOnlyFromAmong("bash", "zsh", "fish", "pwsh");
        var command = new Command("completion", "Prints a shell completion script. Usage: source <(ops completion bash)") { shell };
        command.SetAction(parsed => output.Say(parsed.GetRequiredValue(shell) switch
        {
            "bash" => Bash,
            "zsh" => Zsh,
            "fish" => Fish,
            _ => PowerShell,
        }));
        return command;
    }
}
