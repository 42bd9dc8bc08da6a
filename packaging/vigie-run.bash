# Completes vigie-run as the vigie command that it runs.
_vigie_run() {
	local word=${COMP_WORDS[COMP_CWORD]}
	if [[ $COMP_CWORD = 1 && $word = -* ]]; then
		mapfile -t COMPREPLY < <(compgen -W '--start --prepare --show-secret --enter-secret --help' -- "$word")
		return
	fi
	local last=0
	[[ ${COMP_WORDS[1]} != --start ]] || last=1
	local line=vigie${COMP_LINE#*"${COMP_WORDS[last]}"}
	COMP_POINT=$((COMP_POINT + ${#line} - ${#COMP_LINE}))
	COMP_LINE=$line
	COMP_WORDS=(vigie "${COMP_WORDS[@]:last+1}")
	COMP_CWORD=$((COMP_CWORD - last))
	_command_offset 0
}
complete -F _vigie_run vigie-run
