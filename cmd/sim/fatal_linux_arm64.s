#include "go_asm.h"
#include "textflag.h"

TEXT ·aborted(SB), NOSPLIT|NOFRAME, $0-0
	MOVD	$2, R0
	MOVD	·lastWords+0(SB), R1
	MOVD	·lastWords+8(SB), R2
	MOVD	$64, R8 // write
	SVC
	MOVD	$const_ownFault, R0
	MOVD	$94, R8 // exit_group
	SVC
	RET

TEXT ·abortedAddress(SB), NOSPLIT, $0-8
	MOVD	$·aborted(SB), R0
	MOVD	R0, ret+0(FP)
	RET
