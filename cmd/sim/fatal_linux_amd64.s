#include "go_asm.h"
#include "textflag.h"

TEXT ·aborted(SB), NOSPLIT|NOFRAME, $0-0
	MOVL	$2, DI
	MOVQ	·lastWords+0(SB), SI
	MOVQ	·lastWords+8(SB), DX
	MOVL	$1, AX // write
	SYSCALL
	MOVL	$const_ownFault, DI
	MOVL	$231, AX // exit_group
	SYSCALL
	RET

TEXT ·abortedAddress(SB), NOSPLIT, $0-8
	LEAQ	·aborted(SB), AX
	MOVQ	AX, ret+0(FP)
	RET
