//go:build go1.26 && !go1.28 && !portable

#include "textflag.h"

// int clock_gettime(clockid_t R0, struct timespec *R1)
TEXT ·clockGettime(SB), NOSPLIT|NOFRAME, $0-0
	SUB	$32, RSP
	MOVD	R30, 0(RSP)
	MOVD	R0, 8(RSP)
	MOVD	R1, 16(RSP)
	MOVD	·kernelClock(SB), R2
	CALL	(R2)
	MOVD	0(RSP), R30
	MOVD	8(RSP), R0
	MOVD	16(RSP), R1
	ADD	$32, RSP
	CMPW	$1, R0 // CLOCK_MONOTONIC
	BNE	done
	MOVD	·held(SB), R2
	CBZ	R2, done
	MOVD	0(R1), R3
	MOVD	8(R1), R4
	MOVD	$1000000000, R5
	MADD	R5, R4, R3, R3 // the real time
	MOVD	·beats(SB), R4
	MOVD	·heard(SB), R6
	CMP	R4, R6
	BEQ	still
	MOVD	·patience(SB), R6
	ADD	R3, R6
	MOVD	R6, ·release(SB)
	MOVD	R4, ·heard(SB)
still:
	MOVWU	·ranOn(SB), R4
	CBNZ	R4, done
	MOVD	·release(SB), R4
	CMP	R4, R3
	BGE	over
	UDIV	R5, R2, R3
	MSUB	R5, R2, R3, R4
	MOVD	R3, 0(R1)
	MOVD	R4, 8(R1)
	B	done
over:
	MOVW	$1, R4
	MOVW	R4, ·ranOn(SB)
done:
	MOVD	ZR, R0
	RET

TEXT ·clockGettimeAddress(SB), NOSPLIT, $0-8
	MOVD	$·clockGettime(SB), R0
	MOVD	R0, ret+0(FP)
	RET
