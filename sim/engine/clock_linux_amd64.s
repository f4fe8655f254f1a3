//go:build go1.26 && !go1.28 && !portable

#include "textflag.h"

// int clock_gettime(clockid_t DI, struct timespec *SI)
TEXT ·clockGettime(SB), NOSPLIT|NOFRAME, $0-0
	PUSHQ	DI
	PUSHQ	SI
	SUBQ	$8, SP // C wants 16 bytes' alignment
	MOVQ	·kernelClock(SB), AX
	CALL	AX
	ADDQ	$8, SP
	POPQ	SI
	POPQ	DI
	CMPL	DI, $1 // CLOCK_MONOTONIC
	JNE	done
	MOVQ	·held(SB), AX
	CMPQ	AX, $0
	JEQ	done
	MOVQ	0(SI), CX
	IMULQ	$1000000000, CX
	ADDQ	8(SI), CX // the real time
	MOVQ	·beats(SB), DX
	CMPQ	DX, ·heard(SB)
	JEQ	still
	MOVQ	CX, R8
	ADDQ	·patience(SB), R8
	MOVQ	R8, ·release(SB)
	MOVQ	DX, ·heard(SB)
still:
	CMPL	·ranOn(SB), $0
	JNE	done
	CMPQ	CX, ·release(SB)
	JGE	over
	XORL	DX, DX
	MOVQ	$1000000000, CX
	DIVQ	CX
	MOVQ	AX, 0(SI)
	MOVQ	DX, 8(SI)
	JMP	done
over:
	MOVL	$1, ·ranOn(SB)
done:
	XORL	AX, AX
	RET

TEXT ·clockGettimeAddress(SB), NOSPLIT, $0-8
	LEAQ	·clockGettime(SB), AX
	MOVQ	AX, ret+0(FP)
	RET
